package io.starling.node.control.migration;

import java.util.Arrays;

/**
 * What is usual of a latency: the upper quartile of its latest samples. A mean would not do. A move
 * often follows a disturbance of some seconds, such as the start of the node that it goes to, and
 * would be allowed to be as bad as that.
 */
final class Baseline {
  private final double[] samples;
  private int count;
  private int next;

  /**
   * @param capacity samples that are kept; the oldest gives way
   */
  Baseline(int capacity) {
    this.samples = new double[capacity];
  }

  void add(double sample) {
    samples[next] = sample;
    next = (next + 1) % samples.length;
    count = Math.min(count + 1, samples.length);
  }

  boolean isEmpty() {
    return count == 0;
  }

  /** What three quarters of the samples do not exceed; infinite if there is none. */
  double usual() {
    return quartile(3);
  }

  /** What half of them do not exceed; likewise. */
  double median() {
    return quartile(2);
  }

  private double quartile(int which) {
    if (isEmpty()) {
      return Double.POSITIVE_INFINITY;
    }
    double[] sorted = Arrays.copyOf(samples, count);
    Arrays.sort(sorted);
    return sorted[(which * count - 1) / 4];
  }
}
