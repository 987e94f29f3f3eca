package io.starling.forecast.shed;

/**
 * The upper tail of an uncertain load. It uses Student's t distribution with four degrees of
 * freedom, since load has heavier tails than the normal distribution.
 */
final class Exceedance {
  private Exceedance() {}

  /** The probability that the load exceeds the limit, given its mean minus that limit. */
  static double probability(double excess, double variance) {
    double x = excess / Math.sqrt(excess * excess + 2 * variance);
    return Math.clamp(0.5 + x * (3 - x * x) / 4, 0, 1);
  }

  /**
   * By how many standard deviations the mean must be below the limit, for a confidence from 0.5.
   */
  static double quantile(double confidence) {
    double root = Math.sqrt(4 * confidence * (1 - confidence));
    return Math.sqrt(Math.max(0, 2 * (StrictMath.cos(StrictMath.acos(root) / 3) / root - 1)));
  }
}
