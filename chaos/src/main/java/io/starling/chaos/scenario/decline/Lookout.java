package io.starling.chaos.scenario.decline;

import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import java.util.List;
import java.util.TreeSet;

/** Sees which nodes leave because they fear to fail, as the first node knows it. */
final class Lookout {
  private static final String RISK = "starling_failure_risk";

  private final Operator operator;
  private final TreeSet<String> ailing = new TreeSet<>();
  private double riskMax;

  Lookout(Operator operator) {
    this.operator = operator;
  }

  /** Looks once. */
  List<NodeReport> look() {
    List<NodeReport> nodes = operator.nodes();
    for (NodeReport node : nodes) {
      if (node.health() == NodeHealth.AILING) {
        ailing.add(node.id());
      }
    }
    return nodes;
  }

  /** Asks nodes for the risk that they see for themselves, and answers the highest. */
  double risk(List<ServerProcess> nodes) {
    double highest =
        nodes.stream()
            .mapToDouble(node -> Math.max(0, Operator.metric(node, RISK)))
            .max()
            .orElse(0);
    riskMax = Math.max(riskMax, highest);
    return highest;
  }

  /** The highest that was ever told. */
  double riskMax() {
    return riskMax;
  }

  /** All that have left so far, by id. */
  List<String> ailing() {
    return List.copyOf(ailing);
  }
}
