package io.starling.chaos.evaluation.anomalies;

import java.util.List;

/**
 * A series of the Numenta Anomaly Benchmark.
 *
 * @param epochSeconds when each sample was taken, in the time that the file has
 * @param windows that people have labelled, in order
 */
record LabelledSeries(String name, long[] epochSeconds, double[] values, List<Window> windows) {
  /** A stretch of samples, both ends included. */
  record Window(int first, int last) {
    int length() {
      return last - first + 1;
    }
  }

  LabelledSeries {
    if (epochSeconds.length != values.length) {
      throw new IllegalArgumentException(
          name + " has " + epochSeconds.length + " times and " + values.length + " values");
    }
    windows = List.copyOf(windows);
  }

  int size() {
    return values.length;
  }

  /** What the benchmark gives a detector to learn from, without counting what it says: 15 %. */
  int probation() {
    return (int) Math.min(0.15 * size(), 0.15 * 5000);
  }
}
