package io.starling.chaos.scenario.survival;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The outages of one scenario.
 *
 * @param scenario state and fault
 * @param faults how many
 * @param ofPrimaries how many of them hit a node that was primary of something
 * @param anyWrite without any acknowledged write
 * @param slot without an answer in the hash slot that had to wait longest
 * @param recovery until all nodes were ready again
 */
record Unavailability(
    String scenario, int faults, long ofPrimaries, Spread anyWrite, Spread slot, Spread recovery) {

  /**
   * How long it took.
   *
   * @param p90Millis that nine of ten outages kept
   * @param p99Millis that all but a hundredth of them kept
   */
  record Spread(long medianMillis, long p90Millis, long p99Millis, long maxMillis) {
    private static Spread of(List<Outage> outages, ToLongFunction<Outage> figure) {
      long[] sorted = outages.stream().mapToLong(figure).sorted().toArray();
      return new Spread(part(sorted, 50), part(sorted, 90), part(sorted, 99), part(sorted, 100));
    }

    /** Between two figures the longer one: no outage looks shorter by it. */
    private static long part(long[] sorted, int percent) {
      return sorted[Math.min(sorted.length * percent / 100, sorted.length - 1)];
    }
  }

  private static final String ALL = "all of them";

  private static Unavailability of(String scenario, List<Outage> outages) {
    return new Unavailability(
        scenario,
        outages.size(),
        outages.stream().filter(outage -> outage.primaries() > 0).count(),
        Spread.of(outages, Outage::millis),
        Spread.of(outages, Outage::laneMillis),
        Spread.of(outages, Outage::recoveryMillis));
  }

  /** One for each scenario, in alphabetical order, and one for all, if there are several. */
  static List<Unavailability> byScenario(List<Outage> outages) {
    TreeMap<String, List<Outage>> scenarios = new TreeMap<>();
    for (Outage outage : outages) {
      scenarios.computeIfAbsent(outage.scenario(), scenario -> new ArrayList<>()).add(outage);
    }
    List<Unavailability> all = new ArrayList<>();
    for (Map.Entry<String, List<Outage>> scenario : scenarios.entrySet()) {
      all.add(of(scenario.getKey(), scenario.getValue()));
    }
    if (all.size() > 1) {
      all.add(of(ALL, outages));
    }
    return all;
  }
}
