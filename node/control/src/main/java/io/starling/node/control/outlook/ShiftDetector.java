package io.starling.node.control.outlook;

/** A two-sided CUSUM test for a lasting change of level. */
final class ShiftDetector {
  /** Deviations up to this many standard deviations are ignored. */
  private static final double SLACK = 2;

  /** A large deviation must last this long, and a smaller one longer. */
  private static final double SECONDS = 3;

  private double up;
  private double down;

  /**
   * Adds a deviation from the level, in standard deviations, and returns whether the level has
   * shifted.
   */
  boolean observe(double deviation, double seconds) {
    up = Math.max(0, up + seconds * Math.min(1, (deviation - SLACK) / 2));
    down = Math.max(0, down + seconds * Math.min(1, (-deviation - SLACK) / 2));
    if (Math.max(up, down) < SECONDS) {
      return false;
    }
    up = 0;
    down = 0;
    return true;
  }

  /** Whether a deviation has begun that would be a shift if it lasted. */
  boolean suspects() {
    return Math.max(up, down) > 0;
  }
}
