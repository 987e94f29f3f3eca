package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;

/**
 * Removes expired keys, frees garbage and purges tombstones on a serving primary, within the {@link
 * CleanupBudget} of its event loop.
 */
final class ExpiryAndTombstoneGc {
  private final Replica replica;
  private final ReplicaContext context;
  private final Expiry expiry;
  private final Reclaimer reclaimer;
  private final ReceiptSweep receipts;
  private final TombstonePurge purge;

  ExpiryAndTombstoneGc(
      Replica replica,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending,
      WriteStream stream,
      Handover handover) {
    this.replica = replica;
    this.context = context;
    this.expiry = new Expiry(replica, context, stream);
    this.reclaimer = new Reclaimer(replica, stream);
    this.receipts = new ReceiptSweep(replica, stream);
    this.purge = new TombstonePurge(replica, context, followers, pending, stream, handover);
  }

  /** See {@link TombstonePurge#handedOver}. */
  void handedOver() {
    purge.handedOver();
  }

  void tick() {
    purge.tick();
    CleanupBudget budget = context.cleanup();
    reclaimer.run(budget, context.nanos());
    receipts.run(budget, context.nanos());
    while (expiry.isDue() && budget.admits(replica.segment(), context.nanos())) {
      budget.spend(expiry.step());
    }
  }

  boolean hasWork() {
    SegmentCopy copy = replica.ownCopy();
    return copy.tombstoneCount() > 0
        || copy.census().hasGarbage()
        || !copy.census().receipts().isEmpty()
        || expiry.isDue();
  }

  /** When the next scan for expired keys is due, or the given time if that is earlier. */
  long nextTimerNanos(long latestNanos) {
    return replica.ownCopy().expiringCount() > 0 && expiry.dueAtNanos() - latestNanos < 0
        ? expiry.dueAtNanos()
        : latestNanos;
  }
}
