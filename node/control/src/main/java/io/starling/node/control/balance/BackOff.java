package io.starling.node.control.balance;

import io.starling.forecast.shed.Resource;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.outlook.OutlookTracker;
import io.starling.node.load.LoadView;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;

/**
 * Notices that moves do not help. A move has helped if, two minutes later, its source would still
 * be busier than its target without it. After repeated failures under noisy load, the node backs
 * off until the noise ends. A node with noisy load also follows a peer that has backed off, so that
 * not every node has to learn the same by its own moves.
 */
final class BackOff {
  private static final Duration DELAY = Duration.ofMinutes(2);
  private static final int FAILURES = 2;
  private static final int TRIALS_MAX = 64;

  private final NodeId self;
  private final double band;
  private final OutlookTracker own;
  private final DecisionLog log;
  private final ArrayDeque<Trial> trials = new ArrayDeque<>();

  /** Rises with each move that did not help, and falls with each that did. */
  private double failures;

  private record Trial(NodeId target, Resource resource, double amount, long atNanos) {}

  BackOff(NodeId self, double band, OutlookTracker own, DecisionLog log) {
    this.self = self;
    this.band = band;
    this.own = own;
    this.log = log;
  }

  /** A move that was decided for the present load has taken an amount of a rate to a target. */
  void moved(NodeId target, Resource resource, double amount, long nowNanos) {
    if (trials.size() < TRIALS_MAX) {
      trials.add(new Trial(target, resource, amount, nowNanos));
    }
  }

  void observe(
      List<NodeStatus> statuses,
      Function<NodeId, LoadReport> reports,
      long nowNanos,
      long nowMillis) {
    while (!trials.isEmpty() && nowNanos - trials.getFirst().atNanos() >= DELAY.toNanos()) {
      Trial trial = trials.removeFirst();
      boolean failed =
          utilisation(reports.apply(self), trial.resource(), trial.amount())
              < utilisation(reports.apply(trial.target()), trial.resource(), 0);
      failures = Math.clamp(failures + (failed ? 1 : -0.5), 0, FAILURES);
    }
    boolean noisy = own.isNoisy(band);
    if (own.isBackedOff()) {
      if (!noisy && own.knowsNoise()) {
        failures = 0;
        own.setBackedOff(false);
        log.note(-1, "back-off ends: the load is no longer noisy", nowMillis);
      }
    } else if (noisy
        && (failures >= FAILURES
            || statuses.stream()
                .anyMatch(status -> status.report().load().outlook().backedOff()))) {
      own.setBackedOff(true);
      log.note(-1, "backs off: the load is noisy and moves have not helped", nowMillis);
    }
  }

  /** NaN for a node that is gone. */
  private static double utilisation(LoadReport report, Resource resource, double added) {
    return (LoadView.vector(report.movable(), 0).get(resource) + added)
        / LoadView.vector(report.capacity(), 0).get(resource);
  }
}
