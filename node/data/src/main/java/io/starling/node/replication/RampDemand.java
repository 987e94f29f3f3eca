package io.starling.node.replication;

import io.starling.node.load.DemandCount;

/** A segment's counters when it was told to move, which show whether it needs a {@link Ramp}. */
record RampDemand(DemandCount before, long atNanos) {
  /**
   * Requests a second. In a ramp they have no shortcut, and reads are forwarded, so more would take
   * a large part of the loop.
   */
  private static final double RATE_MAX = 1_000;

  boolean hasReads(DemandCount now) {
    return now.reads() != before.reads();
  }

  boolean isTooHigh(DemandCount now, long nowNanos) {
    long requests = now.reads() + now.writes() - before.reads() - before.writes();
    return requests > RATE_MAX * Math.max(1, (nowNanos - atNanos) / 1e9);
  }
}
