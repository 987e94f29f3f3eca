package io.starling.node.loop;

import java.time.Duration;

/**
 * Detects a short period of slow disk syncs, such as a burst of writeback causes. A disk that stays
 * slow counts only at first, since waiting for it gains nothing. Thread-safe.
 */
final class SlowSyncs {
  /** Longer than the pauses of a CPU quota. */
  private static final long SLOW_NANOS = Duration.ofMillis(150).toNanos();

  /** After a slow sync, the next is likely to be slow too. */
  private static final long HOLD_NANOS = Duration.ofMillis(500).toNanos();

  /** Slow syncs that are less far apart belong to one period. An idle node syncs once a second. */
  private static final long GAP_NANOS = Duration.ofSeconds(2).toNanos();

  private static final long PERIOD_NANOS_MAX = Duration.ofSeconds(5).toNanos();

  private boolean syncing;
  private long beganNanos;
  private boolean wasSlow;
  private long periodBeganNanos;
  private long slowEndedNanos;

  synchronized void begin(long nowNanos) {
    syncing = true;
    beganNanos = nowNanos;
  }

  synchronized void end(long nowNanos) {
    if (isLate(nowNanos)) {
      periodBeganNanos = periodOfThisSync();
      slowEndedNanos = nowNanos;
      wasSlow = true;
    }
    syncing = false;
  }

  /** Whether a sync that began now would probably be slow, and a later one quick. */
  synchronized boolean isBrieflySlow(long nowNanos) {
    if (isLate(nowNanos)) {
      return nowNanos - periodOfThisSync() < PERIOD_NANOS_MAX;
    }
    return wasSlow
        && nowNanos - slowEndedNanos < HOLD_NANOS
        && nowNanos - periodBeganNanos < PERIOD_NANOS_MAX;
  }

  private boolean isLate(long nowNanos) {
    return syncing && nowNanos - beganNanos >= SLOW_NANOS;
  }

  private long periodOfThisSync() {
    return wasSlow && beganNanos - slowEndedNanos < GAP_NANOS ? periodBeganNanos : beganNanos;
  }
}
