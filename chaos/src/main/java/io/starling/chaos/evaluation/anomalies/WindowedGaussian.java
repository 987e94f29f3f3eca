package io.starling.chaos.evaluation.anomalies;

/**
 * The benchmark's own baseline: how unlikely a value is under a normal distribution with the mean
 * and the deviation of the last thousand.
 */
final class WindowedGaussian {
  private static final int WINDOW = 1000;
  private static final double LEAST_DEVIATION = 1e-6;
  private static final double SERIES_LIMIT = 3;
  private static final int TERMS = 60;

  private final double[] values = new double[WINDOW];
  private int count;

  double score(long epochSecond, double value) {
    double score = count == 0 ? 0 : 1 - tail(Math.abs(value - mean()) / deviation());
    values[count++ % WINDOW] = value;
    return score;
  }

  private int held() {
    return Math.min(count, WINDOW);
  }

  private double mean() {
    double sum = 0;
    for (int i = 0; i < held(); i++) {
      sum += values[i];
    }
    return sum / held();
  }

  private double deviation() {
    double mean = mean();
    double squares = 0;
    for (int i = 0; i < held(); i++) {
      squares += (values[i] - mean) * (values[i] - mean);
    }
    return squares == 0 ? LEAST_DEVIATION : Math.sqrt(squares / held());
  }

  /**
   * The probability that a standard normal variable exceeds {@code z}, which is 0 or more. Near the
   * mean it sums the Taylor series of the integral. Further out that would cancel to noise, so it
   * evaluates Laplace's continued fraction.
   */
  static double tail(double z) {
    double density = Math.exp(-z * z / 2) / Math.sqrt(2 * Math.PI);
    if (z < SERIES_LIMIT) {
      double sum = 0;
      double term = z;
      for (int n = 1; n <= TERMS; n++) {
        sum += term;
        term *= z * z / (2 * n + 1);
      }
      return 0.5 - density * sum;
    }
    double fraction = z;
    for (int n = TERMS; n >= 1; n--) {
      fraction = z + n / fraction;
    }
    return density / fraction;
  }
}
