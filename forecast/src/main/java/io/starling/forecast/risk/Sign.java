package io.starling.forecast.risk;

import java.util.List;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;

/**
 * What comes before the failure of a node. Each sign is harmless up to one value and as bad as can
 * be from another one on.
 *
 * <p>The weights are what a model believes that has learned nothing yet: how much a sign at its
 * worst adds to the logarithm of the odds. Those of past failures are what a simpler model came to
 * on ten clusters at Los Alamos (records LA-UR-05-7318), the median, rounded. For the others there
 * are no such records: one at its worst makes a failure within the day more likely than not, and so
 * do two that are half as bad. But to wait for processors and disks, and to come late to one's
 * work, is what a busy node does; load is shed, and no illness.
 */
record Sign(
    String name,
    double harmless,
    double worst,
    double weight,
    ToDoubleBiFunction<NodeHealth, PastFailures> value) {
  static final String SLOWER_THAN_PEERS = "slower than its peers";
  static final String DISK_LATENCY = "disk latency";
  static final String DISK_ERRORS = "disk errors";

  /** At its worst, such a sign alone outweighs what speaks for a node. */
  private static final double DECISIVE = 6;

  /** All such signs together, with metrics as unusual as can be, are no reason to leave. */
  private static final double SUPPORTING = 1;

  /**
   * All there are, in the order in which severities and weights are kept, sent and remembered: new
   * ones go to the end.
   */
  static final List<Sign> ALL =
      List.of(
          ofHealth("processor wait", 0.3, 0.95, SUPPORTING, health -> health.waits().processor()),
          ofHealth("processor steal", 0.1, 0.6, DECISIVE, NodeHealth::processorSteal),
          ofHealth("memory", 0.85, 0.98, DECISIVE, NodeHealth::memoryUsed),
          ofHealth("garbage collector", 0.1, 0.5, DECISIVE, NodeHealth::collectorTime),
          ofHealth(DISK_LATENCY, 50, 350, DECISIVE, NodeHealth::diskLatencyMillis),
          ofHealth(DISK_ERRORS, 0, 3, DECISIVE, NodeHealth::diskErrors),
          ofHealth("disk space", 0.9, 0.99, DECISIVE, NodeHealth::diskUsed),
          ofHealth("loop lag", 200, 1000, SUPPORTING, NodeHealth::loopLagMillis),
          new Sign("unusual metrics", 0.5, 1, 2, (health, past) -> health.unusual()),
          new Sign("failed today", 0, 2, 2, (health, past) -> past.ofDay()),
          new Sign("failed this month", 0, 8, 4, (health, past) -> past.ofMonth()),
          // At 0.6 for half a minute systemd-oomd kills by default (oomd.conf(5)): be gone by then.
          ofHealth("memory wait", 0.1, 0.4, DECISIVE, health -> health.waits().memory()),
          ofHealth("disk wait", 0.5, 0.95, SUPPORTING, health -> health.waits().disk()),
          // No measurement of the node itself shows it: see Severities.slowerThanPeers.
          ofHealth(SLOWER_THAN_PEERS, 0, 1, DECISIVE, health -> Double.NaN));

  private static Sign ofHealth(
      String name,
      double harmless,
      double worst,
      double weight,
      ToDoubleFunction<NodeHealth> value) {
    return new Sign(name, harmless, worst, weight, (health, past) -> value.applyAsDouble(health));
  }

  /** Whether it can be a reason to leave, at its worst without any other. */
  boolean isDecisive() {
    return weight == DECISIVE;
  }

  /** How bad it is, 0 to 1; 0 if nothing is known. */
  double severity(NodeHealth health, PastFailures past) {
    double known = value.applyAsDouble(health, past);
    return Double.isNaN(known) ? 0 : Math.clamp((known - harmless) / (worst - harmless), 0, 1);
  }
}
