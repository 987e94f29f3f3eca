package io.starling.node.platform;

import java.time.Duration;

/** Whether the compilers of the virtual machine are busy, by the time that they have taken. */
final class CompilerWork {
  /** Of the time between two looks. */
  private static final double BUSY = 0.2;

  /** A method counts when it is done, and one may take a second. */
  private static final Duration LASTS = Duration.ofSeconds(2);

  private long tookNanos;
  private long lookedAtNanos;
  private long busyAtNanos;

  /** Of a process that has just begun, and so is busy. */
  CompilerWork(Duration took, long nowNanos) {
    this.tookNanos = took.toNanos();
    this.lookedAtNanos = nowNanos;
    this.busyAtNanos = nowNanos;
  }

  /**
   * Looks again; some times a second.
   *
   * @param took all compilers together, since the process began
   */
  boolean isBusy(Duration took, long nowNanos) {
    if (took.toNanos() - tookNanos > BUSY * (nowNanos - lookedAtNanos)) {
      busyAtNanos = nowNanos;
    }
    tookNanos = took.toNanos();
    lookedAtNanos = nowNanos;
    return nowNanos - busyAtNanos < LASTS.toNanos();
  }
}
