package io.starling.forecast.anomaly;

/**
 * How far a metric is from what it usually is at this time of day, in units of how far it usually
 * is.
 *
 * <p>It goes on learning what is usual, but no more from an outlier than from a sample at the edge
 * of what is not one: trouble does not become usual by lasting for an hour.
 */
final class Deviation {
  /** Units from which on a sample is an outlier. */
  private static final double OUTLIER = 3;

  /** One metric alone can say no more than this, in units. */
  static final double MOST = 20;

  /**
   * Of the span of all values: a metric that never moves is not alarming when it moves a little.
   */
  private static final double LEAST_UNIT = 0.004;

  private static final int SAMPLES_TO_LEARN = 300;
  static final double SHARE_OF_SAMPLE = 1e-5;

  private final DayProfile profile = new DayProfile();
  private long samples;
  private double meanSquare;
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
    if (!profile.isKnown()) {
      // Nothing would be off, and all that is later would seem to be so by far.
      profile.learn(value);
      return 0;
    }
    double unit = Math.sqrt(meanSquare) + leastUnit();
    boolean learning = samples++ < SAMPLES_TO_LEARN;
    double credible = learning ? excess : Math.clamp(excess, -OUTLIER * unit, OUTLIER * unit);
    profile.learn(value - excess + credible);
    meanSquare += Math.max(1.0 / samples, SHARE_OF_SAMPLE) * (credible * credible - meanSquare);
    return learning || unit == 0 ? 0 : Math.clamp(excess / unit, -MOST, MOST);
  }

  /** By how much it may move though it never has. */
  double leastUnit() {
    return least < most ? LEAST_UNIT * (most - least) : 0;
  }

  /** Both ends come back to the values there are, so that one bad day is forgotten. */
  private void span(double value) {
    double nearer = samples == 0 ? 0 : SHARE_OF_SAMPLE * (most - least);
    least = Math.min(least + nearer, value);
    most = Math.max(most - nearer, value);
  }
}
