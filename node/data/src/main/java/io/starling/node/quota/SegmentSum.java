package io.starling.node.quota;

import java.util.Arrays;

/** A sum over segments whose terms are replaced one at a time. */
public final class SegmentSum {
  private long[] terms = {};
  private long total;

  public void set(int segment, long term) {
    if (segment >= terms.length) {
      terms = Arrays.copyOf(terms, Math.max(segment + 1, 2 * terms.length));
    }
    total += term - terms[segment];
    terms[segment] = term;
  }

  public long total() {
    return total;
  }
}
