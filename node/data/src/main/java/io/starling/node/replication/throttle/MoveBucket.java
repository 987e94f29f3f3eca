package io.starling.node.replication.throttle;

/**
 * The token bucket from which all loops of a node pay for copies, so that one loop can use the
 * whole rate. It may be overdrawn. Thread-safe; the lock is taken per frame, never per request.
 */
public final class MoveBucket {
  private static final double SAVED_SECONDS_MAX = 0.04;

  /** After a debt, this much may be saved instead, so that late ticks do not lower the rate. */
  private static final double CATCH_UP_SECONDS = 0.15;

  private static final double CATCH_UP_LASTS_SECONDS = 0.5;
  private static final int FRAME_BYTES_MIN = 16 << 10;
  private static final int FRAMES_PER_SECOND = 250;

  private double bytesPerSecond = Double.POSITIVE_INFINITY;
  private double targetBytesPerSecond = Double.POSITIVE_INFINITY;
  private double saved;
  private double sinceDebtSeconds = CATCH_UP_LASTS_SECONDS;
  private boolean started;
  private long filledAtNanos;
  private long copied;

  /**
   * Sets the rate; infinite is no limit.
   *
   * @param targetCeiling the lowest ceiling of a receiving node, which needs small frames to keep
   *     it
   */
  public synchronized void limit(double rate, double targetCeiling) {
    bytesPerSecond = rate;
    targetBytesPerSecond = targetCeiling;
    if (Double.isInfinite(rate)) {
      saved = 0;
    }
  }

  /** The bytes of all frames so far. */
  public synchronized long copiedBytes() {
    return copied;
  }

  synchronized int frameBytesMax() {
    return (int)
        Math.max(
            FRAME_BYTES_MIN, Math.min(bytesPerSecond, targetBytesPerSecond) / FRAMES_PER_SECOND);
  }

  synchronized void spend(long bytes) {
    copied += bytes;
    if (!Double.isInfinite(bytesPerSecond)) {
      saved -= bytes;
    }
  }

  /** The time until the debt is paid; 0 if there is none. */
  synchronized double owedSeconds() {
    return Math.max(0, -saved) / bytesPerSecond;
  }

  /** Each loop reads the clock itself, so a time may be earlier than the previous one. */
  synchronized void fill(long nowNanos) {
    long elapsed = started ? nowNanos - filledAtNanos : 0;
    if (elapsed < 0) {
      return;
    }
    started = true;
    filledAtNanos = nowNanos;
    if (!Double.isInfinite(bytesPerSecond)) {
      sinceDebtSeconds = (saved < 0 ? 0 : sinceDebtSeconds) + elapsed / 1e9;
      double secondsMax =
          sinceDebtSeconds < CATCH_UP_LASTS_SECONDS ? CATCH_UP_SECONDS : SAVED_SECONDS_MAX;
      saved = Math.min(saved + elapsed / 1e9 * bytesPerSecond, secondsMax * bytesPerSecond);
    }
  }
}
