package io.starling.node.loop;

import java.util.Arrays;

/**
 * Notices that a loop's steady load has ended. A hot spot that leaves this node may be arriving at
 * another, which decides within a second whether there is room here. Belongs to its loop.
 */
final class DropDetector {
  /** Two seconds. Bursts that are shorter end without notice. */
  private static final int SAMPLES = 10;

  /** At a lower rate, a sample has too few requests to tell. */
  private static final double REQUESTS_PER_SECOND_MIN = 2_000;

  private static final double DROPPED = 0.5;

  /** The first of them may be a pause of the client or the collector. */
  private static final int LOW_SAMPLES = 3;

  private final double[] rates = new double[SAMPLES];
  private int next;
  private long atNanos;
  private long requests;
  private double steady;
  private int low;

  /**
   * Takes the total so far, about five times a second. Returns true for the second sample in a row
   * with under half of the former rate, and for the third, whose measure holds none of the old
   * load.
   */
  boolean sample(long nowNanos, long total) {
    // The total falls when a replica is removed.
    double rate = (total - requests) * 1e9 / Math.max(1, nowNanos - atNanos);
    requests = total;
    atNanos = nowNanos;
    if (low == 0) {
      steady = Arrays.stream(rates).min().orElse(0);
    }
    rates[next] = rate;
    next = (next + 1) % SAMPLES;
    boolean isLow = steady >= REQUESTS_PER_SECOND_MIN && rate >= 0 && rate < DROPPED * steady;
    low = isLow && low < LOW_SAMPLES ? low + 1 : 0;
    return low > 1;
  }
}
