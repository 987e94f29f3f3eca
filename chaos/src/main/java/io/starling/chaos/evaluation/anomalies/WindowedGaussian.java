package io.starling.chaos.evaluation.anomalies;

/**
 * The benchmark's own baseline: how unlikely a value is under a normal distribution with the mean
 * and the deviation of the last thousand.
 */
final class WindowedGaussian {
  private static final int WINDOW = 1000;
  private static final double LEAST_DEVIATION = 1e-6;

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
   * The probability that a normal variable is larger than so many deviations, 0 or more: half the
   * complementary error function, by the approximation of Numerical Recipes (section 6.2), which is
   * right to seven digits.
   */
  private static double tail(double deviations) {
    double z = deviations / Math.sqrt(2);
    double t = 1 / (1 + z / 2);
    double[] coefficients = {
      0.17087277, -0.82215223, 1.48851587, -1.13520398, 0.27886807,
      -0.18628806, 0.09678418, 0.37409196, 1.00002368, -1.26551223
    };
    double polynomial = 0;
    for (double coefficient : coefficients) {
      polynomial = polynomial * t + coefficient;
    }
    return t * Math.exp(polynomial - z * z) / 2;
  }
}
