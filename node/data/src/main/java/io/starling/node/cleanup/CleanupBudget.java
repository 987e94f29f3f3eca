package io.starling.node.cleanup;

import io.starling.antientropy.copy.ScanCost;
import io.starling.antientropy.copy.SegmentCopy;

/**
 * Limits what the segments of one loop spend on expiry and purges in a tick. One segment may use
 * the whole budget; the next tick then begins with the first segment that got nothing.
 */
public final class CleanupBudget {
  /** In units of {@link ScanCost}. A tick exceeds it by at most one slice. */
  static final long PER_TICK = 24_000;

  private static final int NONE = Integer.MAX_VALUE;

  private long tickNanos;
  private long left = PER_TICK;
  private int firstAdmitted;
  private int firstRefused = NONE;
  private int lastAdmitted = NONE;
  private boolean wasExhausted;

  /** Whether a segment may take one more step in the tick that has this time. */
  boolean admits(int segment, long nowNanos) {
    refill(nowNanos);
    if (segment < firstAdmitted) {
      return false;
    }
    if (left > 0) {
      lastAdmitted = segment;
    } else if (segment != lastAdmitted) {
      firstRefused = Math.min(firstRefused, segment);
    }
    return left > 0;
  }

  void spend(long cost) {
    left -= cost;
  }

  /** Whether this tick or the one before it ran out of budget. */
  boolean hasBacklog(long nowNanos) {
    refill(nowNanos);
    return wasExhausted || left <= 0;
  }

  /** Continues the purge of a copy as far as the budget allows. */
  public void continuePurge(int segment, SegmentCopy copy, long nowNanos) {
    while (copy.isPurging() && admits(segment, nowNanos)) {
      spend(copy.continuePurge());
    }
  }

  private void refill(long nowNanos) {
    if (nowNanos != tickNanos) {
      tickNanos = nowNanos;
      wasExhausted = left <= 0;
      left = PER_TICK;
      firstAdmitted = firstRefused == NONE ? 0 : firstRefused;
      firstRefused = NONE;
    }
  }
}
