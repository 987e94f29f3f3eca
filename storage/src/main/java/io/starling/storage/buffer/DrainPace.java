package io.starling.storage.buffer;

/**
 * Limits a large round to a share of the loop's time. Done at once, the drain of a large store
 * would use up a CPU quota, and delay every request that passes the node.
 *
 * <p>It counts time and not bytes, because the first tenth of the changes takes most page faults.
 */
final class DrainPace {
  /** Well within the time after which Linux writes a dirty page, so that none is written twice. */
  private static final long ROUND_NANOS_MAX = 10_000_000_000L;

  /** A smaller round takes only some tens of milliseconds. */
  private static final long ROUND_BYTES_MIN = 8 << 20;

  private static final double SHARE_MIN = 0.05;

  /** For how long an unused share can be saved up. */
  private static final long SAVED_NANOS_MAX = 20_000_000;

  private boolean large;
  private long beganNanos;
  private long accountedNanos;
  private double creditNanos;

  void beginRound(long bytes, long nowNanos) {
    large = bytes >= ROUND_BYTES_MIN;
    beganNanos = nowNanos;
    accountedNanos = nowNanos;
    creditNanos = 0;
  }

  /**
   * The share of the loop's time that the round may take now; 1 if it is not limited.
   *
   * @param fullness of the buffers, where 1 calls for full speed
   */
  double share(double fullness, long nowNanos) {
    double urgency = Math.max(fullness, (double) (nowNanos - beganNanos) / ROUND_NANOS_MAX);
    return large ? Math.clamp(urgency * urgency * urgency, SHARE_MIN, 1) : 1;
  }

  boolean allowsStep(double share, long nowNanos) {
    creditNanos += share * (double) (nowNanos - accountedNanos);
    creditNanos = Math.min(creditNanos, share * SAVED_NANOS_MAX);
    accountedNanos = nowNanos;
    return creditNanos >= 0;
  }

  void spent(long nanos) {
    creditNanos -= (double) nanos;
  }
}
