package io.starling.node.cleanup;

import io.starling.antientropy.copy.SegmentCopy;

/**
 * Decides when a primary may purge tombstones (docs/use/cache.md). Normally that is when every copy
 * has answered a barrier, and so has them on disk.
 *
 * <p><b>Without a member.</b> Once a majority has this epoch as its base, every later merge ignores
 * the entries of older epochs in copies of a lower base
 * (docs/design/replication.md#epoch-recovery). So tombstones of older epochs are no longer needed,
 * and a member that was sent nothing in this epoch needs none at all. When tombstones pile up for a
 * member, the primary therefore renews the epoch, and excludes unreachable members from its writes
 * until they are heard again.
 *
 * <p>This applies only to an epoch that was handed over. One that was opened by a merge may have
 * been merged twice, and the absent member may have got its base from the first attempt.
 */
final class TombstonePurge {
  private static final long NO_BARRIER = -1;

  /** A segment is crowded when its tombstones exceed the setting plus this part of its data. */
  private static final int CROWDED_DIVISOR = 10;

  private static final int CROWDED_SPEEDUP = 10;
  private static final long TOMBSTONE_BYTES_TYPICAL = 256;

  private final RemovalWriter writer;
  private final PurgeProtocol protocol;
  private final CleanupBudget budget;
  private final CleanupSettings settings;
  private long barrierSequence = NO_BARRIER;
  private long barrierSentNanos;
  private long blockedSinceNanos;
  private boolean mayPurgeOlderEpochs;

  TombstonePurge(
      RemovalWriter writer,
      PurgeProtocol protocol,
      CleanupBudget budget,
      CleanupSettings settings,
      long nowNanos) {
    this.writer = writer;
    this.protocol = protocol;
    this.budget = budget;
    this.settings = settings;
    this.barrierSentNanos = nowNanos - settings.barrierInterval().toNanos();
    this.blockedSinceNanos = nowNanos;
  }

  /** The epoch was handed over to this primary, which has sent nothing in it yet. */
  void handedOver() {
    mayPurgeOlderEpochs = true;
    protocol.excludeUnreachable();
  }

  void tick(long nowNanos) {
    SegmentCopy copy = writer.copy();
    if (copy.tombstoneCount() == 0 || copy.isPurging()) {
      blockedSinceNanos = nowNanos;
      return;
    }
    boolean crowded = isCrowded(copy);
    boolean maySkipMembers = crowded && protocol.majorityHasCurrentBase();
    if (protocol.areCopiesInSync(maySkipMembers)) {
      blockedSinceNanos = nowNanos;
      advanceBarrier(crowded, nowNanos);
      return;
    }
    barrierSequence = NO_BARRIER;
    if (maySkipMembers && mayPurgeOlderEpochs) {
      purgeThrough(0, nowNanos);
    } else if (maySkipMembers && isTimeToRenew(nowNanos)) {
      blockedSinceNanos = nowNanos;
      protocol.renewEpoch();
    }
  }

  private boolean isCrowded(SegmentCopy copy) {
    long allowed = settings.tombstonesMax();
    return copy.tombstoneCount()
            > allowed + (copy.keyCount() + copy.census().pageCount()) / CROWDED_DIVISOR
        || copy.tombstoneBytes()
            > allowed * TOMBSTONE_BYTES_TYPICAL + copy.usedBytes() / CROWDED_DIVISOR;
  }

  private boolean isTimeToRenew(long nowNanos) {
    return nowNanos - blockedSinceNanos >= intervalNanos(protocol.hasUnreachableMember())
        && protocol.mayRenewEpoch();
  }

  private void advanceBarrier(boolean crowded, long nowNanos) {
    if (barrierSequence != NO_BARRIER && protocol.isBarrierReached(barrierSequence)) {
      if (crowded || !budget.hasBacklog(nowNanos)) {
        purgeThrough(barrierSequence, nowNanos);
      }
    } else if (nowNanos - barrierSentNanos >= intervalNanos(crowded)) {
      sendBarrier(nowNanos);
    }
  }

  /** An unanswered barrier is repeated, not raised: a slow disk would never catch up with it. */
  private void sendBarrier(long nowNanos) {
    barrierSentNanos = nowNanos;
    if (barrierSequence == NO_BARRIER) {
      barrierSequence = protocol.newBarrier();
    }
    protocol.sendBarrier(barrierSequence);
  }

  private void purgeThrough(long sequence, long nowNanos) {
    if (protocol.purgeThrough(sequence)) {
      barrierSequence = NO_BARRIER;
      mayPurgeOlderEpochs = false;
      budget.continuePurge(writer.segment(), writer.copy(), nowNanos);
    }
  }

  private long intervalNanos(boolean urgent) {
    return settings.barrierInterval().toNanos() / (urgent ? CROWDED_SPEEDUP : 1);
  }
}
