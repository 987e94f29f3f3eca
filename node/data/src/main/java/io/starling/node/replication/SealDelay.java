package io.starling.node.replication;

/** Delays the seal of a handover while large requests hold locks, which they would lose. */
final class SealDelay {
  private static final int LEASES_MAX = 16;

  private final ReplicaContext context;
  private final SegmentLocks locks;
  private boolean began;
  private long untilNanos;

  SealDelay(ReplicaContext context, SegmentLocks locks) {
    this.context = context;
    this.locks = locks;
  }

  boolean isDue() {
    if (!began && locks.hasLargeGrant()) {
      began = true;
      untilNanos = context.nanos() + LEASES_MAX * context.settings().lease().length().toNanos();
    }
    return locks.hasLargeGrant() && context.nanos() - untilNanos < 0;
  }

  /** The next handover may be delayed again. */
  void reset() {
    began = false;
  }
}
