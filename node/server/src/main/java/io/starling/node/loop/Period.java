package io.starling.node.loop;

import java.util.concurrent.TimeUnit;

/** Tells when periodic work is due. Uneven ticks do not change its mean rate. */
final class Period {
  private final long nanos;
  private long dueAtNanos;

  Period(long millis, long nowNanos) {
    this.nanos = TimeUnit.MILLISECONDS.toNanos(millis);
    this.dueAtNanos = nowNanos;
  }

  /** True once per period. Periods that were missed are skipped. */
  boolean take(long nowNanos) {
    long late = nowNanos - dueAtNanos;
    if (late >= 0) {
      dueAtNanos = (late < nanos ? dueAtNanos : nowNanos) + nanos;
    }
    return late >= 0;
  }

  /** Makes the work due now, and starts the next period from then. */
  void advanceTo(long nowNanos) {
    dueAtNanos = nowNanos;
  }
}
