package io.starling.chaos.benchmark.growth;

import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How long nodes say that segments were served by nobody because they changed hands, since they
 * were started.
 *
 * @param count of seals
 * @param atMostSeconds so many of them lasted at most the seconds
 */
record Seals(long count, SortedMap<Double, Long> atMostSeconds) {
  private static final String BUCKET = "starling_seal_seconds_bucket{";
  private static final String BOUND = "le=\"";
  private static final String ALL = "+Inf";
  private static final double AIM_MILLIS = 20;

  /** Adds up what several nodes say. */
  static Seals parse(String text) {
    TreeMap<Double, Long> atMost = new TreeMap<>();
    long count = 0;
    for (String line : text.lines().filter(each -> each.startsWith(BUCKET)).toList()) {
      int begin = line.indexOf(BOUND) + BOUND.length();
      String bound = line.substring(begin, line.indexOf('"', begin));
      long lasted = (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
      if (bound.equals(ALL)) {
        count += lasted;
      } else {
        atMost.merge(Double.parseDouble(bound), lasted, Long::sum);
      }
    }
    return new Seals(count, atMost);
  }

  /** Those that have come since. */
  Seals since(Seals earlier) {
    TreeMap<Double, Long> atMost = new TreeMap<>(atMostSeconds);
    atMost.replaceAll((bound, all) -> all - earlier.atMostSeconds.getOrDefault(bound, 0L));
    return new Seals(count - earlier.count, atMost);
  }

  /** In words. */
  String text() {
    return String.format(
        Locale.ROOT,
        "Seals: %,d, with p50 ≤ %.0f ms, p90 ≤ %.0f ms and p99 ≤ %.0f ms (bucket bounds of"
            + " `starling_seal_seconds`); at least %,d took no more than %.0f ms.",
        count,
        millis(0.5),
        millis(0.9),
        millis(0.99),
        within(AIM_MILLIS),
        AIM_MILLIS);
  }

  /** How many are known to have lasted no longer: those of the last bound that is not above it. */
  long within(double millis) {
    return atMostSeconds.entrySet().stream()
        .filter(bound -> bound.getKey() * 1e3 <= millis)
        .mapToLong(Map.Entry::getValue)
        .max()
        .orElse(0);
  }

  /** A bound that so large a part of them kept, in milliseconds; infinite if none is known. */
  double millis(double part) {
    return atMostSeconds.entrySet().stream()
        .filter(bound -> bound.getValue() >= part * count)
        .mapToDouble(bound -> bound.getKey() * 1e3)
        .findFirst()
        .orElse(Double.POSITIVE_INFINITY);
  }
}
