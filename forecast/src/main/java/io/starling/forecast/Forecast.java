package io.starling.forecast;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * What a load will be in each of the next steps. Immutable.
 *
 * <p>Steps are counted from 1, the one that follows the last sample.
 */
public final class Forecast {
  private final double[] mean;
  private final double[] lower;
  private final double[] upper;

  Forecast(double[] mean, double[] lower, double[] upper) {
    this.mean = mean;
    this.lower = lower;
    this.upper = upper;
  }

  /** How many steps it reaches. */
  public int steps() {
    return mean.length;
  }

  /** The load to expect so many steps ahead, 1 to {@link #steps}. */
  public double mean(int step) {
    return mean[step - 1];
  }

  /** The lower end of the interval so many steps ahead. */
  public double lower(int step) {
    return lower[step - 1];
  }

  /** The upper end of the interval so many steps ahead. */
  public double upper(int step) {
    return upper[step - 1];
  }

  /** The same with a load that is certain to come on top, given for each step. */
  public Forecast plus(IntToDoubleFunction added) {
    return new Forecast(plus(mean, added), plus(lower, added), plus(upper, added));
  }

  private static double[] plus(double[] values, IntToDoubleFunction added) {
    double[] sums = new double[values.length];
    Arrays.setAll(sums, i -> values[i] + added.applyAsDouble(i + 1));
    return sums;
  }

  /** All three so many steps ahead. */
  public Expectation at(int step) {
    return new Expectation(mean(step), lower(step), upper(step));
  }
}
