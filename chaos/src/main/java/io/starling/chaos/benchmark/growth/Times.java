package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.load.Latencies;

/**
 * How long calls took, in milliseconds, from when each was due.
 *
 * @param calls that were answered
 */
record Times(long calls, double p50, double p99, double p999, double max) {
  static Times of(Latencies all) {
    return new Times(
        all.count(), all.millis(50), all.millis(99), all.millis(99.9), all.millis(100));
  }
}
