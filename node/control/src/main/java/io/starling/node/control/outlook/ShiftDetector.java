package io.starling.node.control.outlook;

/** A two-sided CUSUM test for a lasting change of level. */
final class ShiftDetector {
  private final double slack;
  private final double limit;
  private double up;
  private double down;

  /**
   * @param slack deviations up to this many standard deviations are ignored
   * @param seconds how long a large deviation must last; a smaller one must last longer
   */
  ShiftDetector(double slack, double seconds) {
    this.slack = slack;
    this.limit = seconds;
  }

  /**
   * Adds a deviation from the level, in standard deviations, and returns whether the level has
   * shifted.
   */
  boolean observe(double deviation, double seconds) {
    up = Math.max(0, up + seconds * Math.min(1, (deviation - slack) / 2));
    down = Math.max(0, down + seconds * Math.min(1, (-deviation - slack) / 2));
    if (Math.max(up, down) < limit) {
      return false;
    }
    reset();
    return true;
  }

  void reset() {
    up = 0;
    down = 0;
  }
}
