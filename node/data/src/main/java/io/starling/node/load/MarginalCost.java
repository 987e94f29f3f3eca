package io.starling.node.load;

import java.time.Duration;

/**
 * What one more unit of work costs. At low load most of a request's CPU time is the wake-up of its
 * loop, which further requests share, so the average cost is several times too high for a forecast.
 *
 * <p>It is the slope of a regression of CPU use on work. A load that has hardly varied says nothing
 * about the slope, so the estimate is drawn towards a typical cost.
 */
final class MarginalCost {
  private static final Smoothing MEMORY = new Smoothing(Duration.ofMinutes(10));

  /** With this standard deviation of the load, measurements count as much as the typical cost. */
  private static final double TELLING_UNITS_PER_SECOND = 5_000;

  private final double typicalNanos;
  private double age;
  private double meanUnits;
  private double meanNanos;
  private double variance;
  private double covariance;

  MarginalCost(double typicalNanos) {
    this.typicalNanos = typicalNanos;
  }

  void learn(double unitsPerSecond, double nanosPerSecond, double seconds) {
    age += seconds;
    double share = MEMORY.share(seconds, age);
    double units = unitsPerSecond - meanUnits;
    double nanos = nanosPerSecond - meanNanos;
    meanUnits += share * units;
    meanNanos += share * nanos;
    variance = (1 - share) * (variance + share * units * units);
    covariance = (1 - share) * (covariance + share * units * nanos);
  }

  /** Unbounded: other work on the loops can make it too high, or negative. */
  double nanos() {
    double prior = TELLING_UNITS_PER_SECOND * TELLING_UNITS_PER_SECOND;
    return (covariance + prior * typicalNanos) / (variance + prior);
  }
}
