package io.starling.node.cleanup;

import io.starling.antientropy.copy.SegmentCopy;

/**
 * Removes expired keys, frees garbage and purges tombstones on one primary, within the {@link
 * CleanupBudget} of its event loop. It lasts for one epoch.
 */
public final class SegmentCleanup {
  private final RemovalWriter writer;
  private final CleanupBudget budget;
  private final Expiry expiry;
  private final Reclaimer reclaimer;
  private final ReceiptSweep receipts;
  private final TombstonePurge purge;

  public SegmentCleanup(
      RemovalWriter writer,
      PurgeProtocol protocol,
      CleanupBudget budget,
      CleanupSettings settings,
      long nowNanos) {
    this.writer = writer;
    this.budget = budget;
    this.expiry = new Expiry(writer, settings.sweepInterval(), nowNanos);
    this.reclaimer = new Reclaimer(writer);
    this.receipts = new ReceiptSweep(writer);
    this.purge = new TombstonePurge(writer, protocol, budget, settings, nowNanos);
  }

  /** The epoch was handed over to this primary, which has sent nothing in it yet. */
  public void handedOver() {
    purge.handedOver();
  }

  /** Does the work that is due. Call it only while the primary serves. */
  public void tick(long nowNanos, long wallMillis) {
    purge.tick(nowNanos);
    reclaimer.run(budget, nowNanos);
    receipts.run(budget, nowNanos);
    expire(nowNanos, wallMillis);
  }

  /** The part of a {@link #tick} that looks for expired keys and fields. */
  public void expire(long nowNanos, long wallMillis) {
    while (expiry.isDue(nowNanos) && budget.admits(writer.segment(), nowNanos)) {
      budget.spend(expiry.step(nowNanos, wallMillis));
    }
  }

  /** False if ticks would do nothing until the next write or {@link #nextTimerNanos}. */
  public boolean hasWork(long nowNanos) {
    SegmentCopy copy = writer.copy();
    return copy.tombstoneCount() > 0
        || copy.census().hasGarbage()
        || !copy.census().receipts().isEmpty()
        || expiry.isDue(nowNanos);
  }

  /** When the next scan for expired keys is due, or the given time if that is earlier. */
  public long nextTimerNanos(long latestNanos) {
    return writer.copy().census().hasDeadlines() && expiry.dueAtNanos() - latestNanos < 0
        ? expiry.dueAtNanos()
        : latestNanos;
  }
}
