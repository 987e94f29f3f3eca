package io.starling.node.replication.throttle;

/**
 * How much a segment is used: the operations of the last ten to twenty seconds. A request that
 * finds no primary counts each time that it asks, so a segment that many wait for is hot.
 */
public final class Heat {
  private static final long WINDOW_NANOS = 10_000_000_000L;
  private static final long UNUSED_NANOS = 2_000_000_000L;

  private long windowStartNanos;
  private long usedAtNanos;
  private long inWindow;
  private long inWindowBefore;

  public Heat(long nowNanos) {
    this.windowStartNanos = nowNanos;
    this.usedAtNanos = nowNanos;
  }

  /** One operation more. */
  public void used(long nowNanos) {
    if (nowNanos - windowStartNanos >= WINDOW_NANOS) {
      moveOn(nowNanos);
    }
    inWindow++;
    usedAtNanos = nowNanos;
  }

  /** Whether there has been no operation for two seconds. */
  public boolean isUnused(long nowNanos) {
    return nowNanos - usedAtNanos >= UNUSED_NANOS;
  }

  public long operations(long nowNanos) {
    moveOn(nowNanos);
    return inWindow + inWindowBefore;
  }

  private void moveOn(long nowNanos) {
    long age = nowNanos - windowStartNanos;
    if (age >= WINDOW_NANOS) {
      inWindowBefore = age < 2 * WINDOW_NANOS ? inWindow : 0;
      inWindow = 0;
      windowStartNanos = nowNanos;
    }
  }
}
