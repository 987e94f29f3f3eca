package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.faults.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Limits on the client outage that a fault may cause.
 *
 * <p>If a majority survives, the limit is the fault's duration, because clients may keep using an
 * isolated node. Otherwise it is the time until all nodes are ready. Both include a margin for
 * failovers.
 *
 * @param nodes initial cluster size
 * @param lease must expire before a failover
 * @param timeout client request timeout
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
            "%s: %s (limit %s)".formatted(outage.scenario(), seconds(waited), seconds(limit)));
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
