package io.starling.node.control.balance;

import java.time.Duration;

/**
 * Counts how often this node has had to even out its load again. If balance does not last, evening
 * out is futile, and the wait before the next attempt doubles.
 */
final class Relapses {
  /** Attempts that cause no wait. */
  private static final double FREE = 2;

  private static final double COUNT_MAX = 7;
  private static final Duration FORGOTTEN_AFTER = Duration.ofHours(4);

  private final Duration patience;
  private double count;
  private long lastMillis;
  private long lastImbalanceMillis;

  Relapses(Duration patience) {
    this.patience = patience;
  }

  /**
   * Moves within the patience of an earlier attempt belong to it, as do all against one imbalance.
   *
   * @param imbalanceMillis since when the node has been busier than the others
   */
  void attempted(long imbalanceMillis, long nowMillis) {
    boolean again = imbalanceMillis != lastImbalanceMillis;
    lastImbalanceMillis = imbalanceMillis;
    if (count == 0 || (again && Math.abs(nowMillis - lastMillis) > patience.toMillis())) {
      count = Math.min(COUNT_MAX, count(nowMillis) + 1);
      lastMillis = nowMillis;
    }
  }

  /** How long an imbalance must last before the next attempt. */
  double waitSeconds(long nowMillis) {
    double excess = count(nowMillis) - FREE;
    return excess <= 0 ? 0 : patience.toSeconds() * StrictMath.pow(2, excess);
  }

  private double count(long nowMillis) {
    return Math.max(
        0, count - Math.abs(nowMillis - lastMillis) / (double) FORGOTTEN_AFTER.toMillis());
  }
}
