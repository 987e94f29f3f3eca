package io.starling.forecast.anomaly;

/**
 * How far a metric is from what it usually is at this time of day, in units of how far it usually
 * is.
 *
 * <p>It goes on learning what is usual, but no more from an outlier than from a sample at the edge
 * of what is not one: trouble does not become usual by lasting for an hour.
 */
final class Deviation {
  /** One metric alone can say no more than this, in units. */
  static final double MOST = 20;

  /**
   * Of the span of all values: a metric that never moves is not alarming when it moves a little.
   */
  private static final double LEAST_UNIT = 0.004;

  static final double SHARE_OF_SAMPLE = 1e-5;

  private final DayProfile profile = new DayProfile();
  private final UsualSize excesses = new UsualSize();
  private final UsualSize jumps = new UsualSize();
  private double last = Double.NaN;
  private double jump;
  private double least = Double.POSITIVE_INFINITY;
  private double most = Double.NEGATIVE_INFINITY;

  /**
   * Adds a sample.
   *
   * @return above 0 if it is higher than usual, below if lower; 0 for the first few hundred that
   *     can be compared
   */
  double take(long epochSecond, double value) {
    profile.turnTo(epochSecond);
    double excess = profile.excess(value);
    span(value);
    jump = Double.isNaN(last) ? 0 : jumps.take(value - last, leastUnit());
    last = value;
    if (!profile.isKnown()) {
      // Nothing would be off, and all that is later would seem to be so by far.
      profile.learn(value);
      return 0;
    }
    profile.learn(value - excess + excesses.credible(excess, leastUnit()));
    return excesses.take(excess, leastUnit());
  }

  /** How far the last sample was from the one before it, in units of how far that usually is. */
  double jump() {
    return jump;
  }

  /** By how much it may move though it never has. */
  double leastUnit() {
    return least < most ? LEAST_UNIT * (most - least) : 0;
  }

  /** Both ends come back to the values there are, so that one bad day is forgotten. */
  private void span(double value) {
    double nearer = least < most ? SHARE_OF_SAMPLE * (most - least) : 0;
    least = Math.min(least + nearer, value);
    most = Math.max(most - nearer, value);
  }
}
