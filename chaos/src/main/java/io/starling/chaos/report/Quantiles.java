package io.starling.chaos.report;

import java.util.List;
import java.util.function.ToDoubleFunction;

/** Order statistics of a few measurements. Each is NaN if there are no measurements. */
public final class Quantiles {
  private final double[] sorted;

  public <T> Quantiles(List<T> measurements, ToDoubleFunction<T> value) {
    this.sorted = measurements.stream().mapToDouble(value).sorted().toArray();
  }

  /** The middle value, or the higher of the two middle values. */
  public double median() {
    return ranked(sorted.length / 2);
  }

  /** The nearest-rank quantile: 0 gives the minimum and 1 the maximum. */
  public double at(double quantile) {
    return ranked(Math.max(0, (int) Math.ceil(quantile * sorted.length) - 1));
  }

  private double ranked(int index) {
    return sorted.length == 0 ? Double.NaN : sorted[index];
  }
}
