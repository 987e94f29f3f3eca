package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.faults.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * For how long clients may be kept waiting because of a fault. What takes longer has another
 * reason, though all may be well again in the end.
 *
 * <p>While most nodes are there somebody else takes over, but who asks a node that is cut off may
 * be misled as long as it is. Otherwise nobody can serve until all are ready.
 *
 * @param nodes that the cluster begins with
 * @param lease that has to run out before somebody else takes over
 * @param timeout after which a client asks somebody else
 */
record Timeouts(int nodes, Duration lease, Duration timeout) {
  /** One after the other: a busy machine is slow, and not wrong. */
  private static final int FAILOVERS = 20;

  private static final double MILLIS_PER_SECOND = 1e3;

  /** The longest time that a scenario explains. */
  Duration limit(Scenario scenario, Duration untilReady) {
    Duration fault = scenario.sparesMost(nodes) ? scenario.hold() : untilReady;
    return fault.plus(lease.plus(timeout).multipliedBy(FAILOVERS));
  }

  /**
   * @param outages one for each scenario
   */
  Check check(List<Scenario> scenarios, List<Outage> outages) {
    List<String> tooLong = new ArrayList<>();
    long longest = 0;
    for (int i = 0; i < outages.size(); i++) {
      Outage outage = outages.get(i);
      long waited = Math.max(outage.millis(), outage.laneMillis());
      long limit = limit(scenarios.get(i), Duration.ofMillis(outage.recoveryMillis())).toMillis();
      longest = Math.max(longest, waited);
      if (waited > limit) {
        tooLong.add(
            "%s: %s (limit %s)"
                .formatted(outage.scenario(), seconds(waited), seconds(limit)));
      }
    }
    return new Check(
        "outages stay within the limit for each fault",
        tooLong.isEmpty(),
        tooLong.isEmpty() ? "at most " + seconds(longest) : String.join("; ", tooLong));
  }

  private static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / MILLIS_PER_SECOND);
  }
}
