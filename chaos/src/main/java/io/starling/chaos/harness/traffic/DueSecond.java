package io.starling.chaos.harness.traffic;

import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** What became of the requests that were due in one second. Final once an open loop returns it. */
public final class DueSecond {
  static final int DIGITS = 2;

  final Histogram micros = new Histogram(DIGITS);
  final SortedMap<String, Long> failures = new TreeMap<>();
  int pending;

  /** By how much the client itself was late with a batch, at most. */
  long clientLagNanos;

  DueSecond() {}

  /** A failure counts as a wait of a second or more, so that failing fast improves no quantile. */
  void add(long waitedNanos, @Nullable String failure) {
    long floorNanos = 0;
    if (failure != null) {
      failures.merge(failure, 1L, Long::sum);
      floorNanos = PipelinedClient.QUEUED_NANOS_MAX;
    }
    micros.recordValue(Math.max(floorNanos, waitedNanos) / 1_000);
  }

  long failed() {
    return failures.values().stream().mapToLong(Long::longValue).sum();
  }
}
