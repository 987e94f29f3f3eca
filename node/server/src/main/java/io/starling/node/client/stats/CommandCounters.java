package io.starling.node.client.stats;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The calls and latency histogram of one command. One thread writes, without fences or locked
 * instructions, and any thread reads. Each power of two has eight buckets, so a percentile is at
 * most 12.5% too high.
 */
public final class CommandCounters {
  private static final int CALLS = 0;
  private static final int MICROS = 1;
  private static final int REJECTED = 2;
  private static final int FAILED = 3;
  private static final int FIRST_BUCKET = 4;
  private static final int PRECISION_BITS = 3;
  private static final long MICROS_MAX = 1L << 30;
  private static final int BUCKETS = bucketOf(MICROS_MAX) + 1;

  private final AtomicLongArray values = new AtomicLongArray(FIRST_BUCKET + BUCKETS);

  CommandCounters() {}

  /** Counts calls that took {@code micros} each themselves, and had the same delay. */
  void record(int calls, long micros, long delayMicros, boolean inHistogram) {
    add(CALLS, calls);
    add(MICROS, calls * micros);
    if (inHistogram) {
      add(FIRST_BUCKET + bucketOf(delayMicros), calls);
    }
  }

  /** Counts the calls of scripts, which took {@code micros} together. */
  void recordNested(long calls, long micros, long failed, long rejected) {
    add(CALLS, calls);
    add(MICROS, micros);
    add(FAILED, failed);
    add(REJECTED, rejected);
  }

  void countError(boolean rejected) {
    add(rejected ? REJECTED : FAILED, 1);
  }

  /** Adds the other counters with a sign of 1, and subtracts them with -1. */
  void merge(CommandCounters other, int sign) {
    for (int i = 0; i < values.length(); i++) {
      add(i, sign * other.values.getOpaque(i));
    }
  }

  private void add(int index, long amount) {
    values.setOpaque(index, values.getPlain(index) + amount);
  }

  boolean isEmpty() {
    return calls() + rejected() + failed() == 0;
  }

  public long calls() {
    return values.getOpaque(CALLS);
  }

  public long micros() {
    return values.getOpaque(MICROS);
  }

  public long rejected() {
    return values.getOpaque(REJECTED);
  }

  public long failed() {
    return values.getOpaque(FAILED);
  }

  /** Cumulative counts by inclusive upper bound in microseconds, without the empty buckets. */
  public NavigableMap<Long, Long> histogram() {
    NavigableMap<Long, Long> histogram = new TreeMap<>();
    long total = 0;
    for (int bucket = 0; bucket < BUCKETS; bucket++) {
      long count = values.getOpaque(FIRST_BUCKET + bucket);
      if (count > 0) {
        total += count;
        histogram.put(boundOf(bucket), total);
      }
    }
    return histogram;
  }

  private static int bucketOf(long micros) {
    long value = Math.clamp(micros, 1, MICROS_MAX) - 1;
    int shift = Math.max(0, Long.SIZE - 1 - PRECISION_BITS - Long.numberOfLeadingZeros(value));
    return (shift << PRECISION_BITS) + (int) (value >> shift);
  }

  private static long boundOf(int bucket) {
    int shift = Math.max(0, (bucket >> PRECISION_BITS) - 1);
    return (bucket + 1L - ((long) shift << PRECISION_BITS)) << shift;
  }
}
