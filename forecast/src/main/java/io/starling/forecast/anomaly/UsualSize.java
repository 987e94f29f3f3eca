package io.starling.forecast.anomaly;

/**
 * How large some differences usually are: their root mean square, in which an outlier counts like
 * the largest that is not one (it is winsorised).
 */
final class UsualSize {
  /** Units from which on a difference is an outlier. */
  private static final double OUTLIER = 3;

  private static final int SAMPLES_TO_LEARN = 300;

  private long samples;
  private double meanSquare;

  /** So much of a difference as is no outlier. */
  double credible(double difference, double leastUnit) {
    double most = OUTLIER * unit(leastUnit);
    return samples < SAMPLES_TO_LEARN ? difference : Math.clamp(difference, -most, most);
  }

  /**
   * Adds a difference.
   *
   * @return how many times the usual size it has, with its sign; 0 for the first few hundred
   */
  double take(double difference, double leastUnit) {
    double unit = unit(leastUnit);
    double credible = credible(difference, leastUnit);
    boolean learning = samples++ < SAMPLES_TO_LEARN;
    double share = Math.max(1.0 / samples, Deviation.SHARE_OF_SAMPLE);
    meanSquare += share * (credible * credible - meanSquare);
    return learning || unit == 0
        ? 0
        : Math.clamp(difference / unit, -Deviation.MOST, Deviation.MOST);
  }

  private double unit(double leastUnit) {
    return Math.sqrt(meanSquare) + leastUnit;
  }
}
