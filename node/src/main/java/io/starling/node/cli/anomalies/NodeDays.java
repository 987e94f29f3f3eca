package io.starling.node.cli.anomalies;

import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.risk.NodeHealth;
import io.starling.forecast.risk.PastFailures;
import io.starling.forecast.risk.Severities;
import io.starling.node.cli.anomalies.ClusterFailures.Failure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Plays the failures of a cluster to a {@link FailureModel}, day by day: first it says how likely
 * it is that each node fails within the day, then it learns what came of it.
 */
final class NodeDays {
  private static final long SECONDS_PER_DAY = 86_400;

  /** What was said of a node for a day, and what came of it. */
  record NodeDay(double risk, boolean failed) {}

  private final ClusterFailures cluster;
  private final PastFailures[] past;
  private FailureModel model;

  NodeDays(ClusterFailures cluster, FailureModel model) {
    this.cluster = cluster;
    this.past = new PastFailures[cluster.nodes()];
    Arrays.fill(past, PastFailures.NONE);
    this.model = model;
  }

  /** From the first failure that is known of to the last. */
  List<NodeDay> play() {
    List<NodeDay> days = new ArrayList<>();
    List<Failure> failures = cluster.failures();
    int next = 0;
    for (long second = failures.getFirst().epochSecond();
        next < failures.size();
        second += SECONDS_PER_DAY) {
      int end = next;
      boolean[] failed = new boolean[cluster.nodes()];
      while (end < failures.size() && failures.get(end).epochSecond() < second + SECONDS_PER_DAY) {
        failed[failures.get(end++).node()] = true;
      }
      for (int node = 0; node < failed.length; node++) {
        days.add(day(node, second, failed[node]));
      }
      for (Failure failure : failures.subList(next, end)) {
        past[failure.node()] = past[failure.node()].failed(failure.epochSecond());
      }
      next = end;
    }
    return days;
  }

  private NodeDay day(int node, long second, boolean failed) {
    Severities signs = Severities.of(NodeHealth.UNKNOWN, past[node].at(second));
    NodeDay day = new NodeDay(model.risk(signs), failed);
    model = model.learned(signs, failed);
    return day;
  }
}
