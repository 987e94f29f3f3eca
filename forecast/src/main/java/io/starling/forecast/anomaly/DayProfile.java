package io.starling.forecast.anomaly;

import java.util.Arrays;

/**
 * What a series usually is at a time of day. A day has 288 slots of five minutes; each remembers
 * the mean of its earlier days, the latest most.
 *
 * <p>What is usual is a band: all that the slots around the time span. So an edge that comes ten
 * minutes sooner than yesterday is no surprise, and on the first day, when later slots are empty,
 * the last minutes are what a sample is compared with.
 */
final class DayProfile {
  private static final int SLOTS = 288;
  private static final int SECONDS_PER_DAY = 86_400;
  private static final int SECONDS_PER_SLOT = SECONDS_PER_DAY / SLOTS;
  private static final int SLOTS_AROUND = 2;
  private static final double SHARE_OF_LATEST_DAY = 0.3;
  private static final int NO_SLOT = -1;

  /** By slot, in UTC; not a number where no day has been seen. */
  private final float[] usual = new float[SLOTS];

  private int slot = NO_SLOT;
  private double sumOfSlot;
  private int samplesOfSlot;
  private double least;
  private double most;

  DayProfile() {
    Arrays.fill(usual, Float.NaN);
  }

  /** Says what time it is; what follows is about then. */
  void turnTo(long epochSecond) {
    int now = Math.floorMod(epochSecond, SECONDS_PER_DAY) / SECONDS_PER_SLOT;
    if (now != slot) {
      // Without the slot that ends here: trouble would be compared with its own first minutes.
      span(now);
      if (samplesOfSlot > 0) {
        remember(sumOfSlot / samplesOfSlot);
      }
      slot = now;
    }
  }

  private void remember(double mean) {
    double known = Float.isNaN(usual[slot]) ? mean : usual[slot];
    usual[slot] = (float) (known + SHARE_OF_LATEST_DAY * (mean - known));
    sumOfSlot = 0;
    samplesOfSlot = 0;
  }

  private void span(int middle) {
    least = Double.POSITIVE_INFINITY;
    most = Double.NEGATIVE_INFINITY;
    for (int i = middle - SLOTS_AROUND; i <= middle + SLOTS_AROUND; i++) {
      float known = usual[Math.floorMod(i, SLOTS)];
      if (!Float.isNaN(known)) {
        least = Math.min(least, known);
        most = Math.max(most, known);
      }
    }
  }

  /** Whether anything is known of this time of day: not in the first ten minutes. */
  boolean isKnown() {
    return least <= most;
  }

  /** By how much a value lies above the band, or below it if negative; 0 within. */
  double excess(double value) {
    return isKnown() ? value - Math.clamp(value, least, most) : 0;
  }

  /** Adds a sample. It tells of the slot when that is over. */
  void learn(double value) {
    sumOfSlot += value;
    samplesOfSlot++;
  }
}
