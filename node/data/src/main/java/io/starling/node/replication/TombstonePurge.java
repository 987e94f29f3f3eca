package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.ReplicaMessage.Barrier;
import io.starling.storage.entry.Version;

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
 *
 * <p>A learner that is behind is never awaited: it is synchronised before it can become a member.
 */
final class TombstonePurge {
  private static final long NO_BARRIER = -1;

  /** A segment is crowded when its tombstones exceed the setting plus this part of its data. */
  private static final int CROWDED_DIVISOR = 10;

  private static final int CROWDED_SPEEDUP = 10;
  private static final long TOMBSTONE_BYTES_TYPICAL = 256;

  private final Replica replica;
  private final ReplicaContext context;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final WriteStream stream;
  private final Handover handover;
  private long barrierSequence = NO_BARRIER;
  private long barrierSentNanos;
  private long ownBarrierReached = NO_BARRIER;
  private long blockedSinceNanos;
  private boolean mayPurgeOlderEpochs;

  TombstonePurge(
      Replica replica,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending,
      WriteStream stream,
      Handover handover) {
    this.replica = replica;
    this.context = context;
    this.followers = followers;
    this.pending = pending;
    this.stream = stream;
    this.handover = handover;
    this.barrierSentNanos = context.nanos() - context.settings().barrierInterval().toNanos();
    this.blockedSinceNanos = context.nanos();
  }

  /** The epoch was handed over to this primary, which has sent nothing in it yet. */
  void handedOver() {
    mayPurgeOlderEpochs = true;
    var absent = followers.all().stream().filter(each -> !isReachable(each)).toList();
    if (absent.size() <= followers.spareMembers()) {
      absent.forEach(FollowerProgress::exclude);
    }
  }

  void tick() {
    SegmentCopy copy = replica.ownCopy();
    if (copy.tombstoneCount() == 0 || copy.isPurging()) {
      blockedSinceNanos = context.nanos();
      return;
    }
    boolean crowded = isCrowded(copy);
    boolean maySkipMembers = crowded && majorityHasThisBase();
    if (!isBlocked(maySkipMembers)) {
      blockedSinceNanos = context.nanos();
      advanceBarrier(crowded);
      return;
    }
    barrierSequence = NO_BARRIER;
    if (maySkipMembers && mayPurgeOlderEpochs) {
      purgeThrough(0);
    } else if (maySkipMembers && isTimeToRenew()) {
      blockedSinceNanos = context.nanos();
      handover.renew();
    }
  }

  private boolean isCrowded(SegmentCopy copy) {
    long allowed = context.settings().tombstonesMax();
    return copy.tombstoneCount()
            > allowed + (copy.keyCount() + copy.census().pageCount()) / CROWDED_DIVISOR
        || copy.tombstoneBytes()
            > allowed * TOMBSTONE_BYTES_TYPICAL + copy.usedBytes() / CROWDED_DIVISOR;
  }

  private boolean majorityHasThisBase() {
    return replica.marks().base() == replica.configuration().epoch()
        && !replica.repair().isNeeded()
        && followers.membersInSync() >= replica.configuration().majority();
  }

  /** Whether a copy that must answer the barrier is not in sync. */
  private boolean isBlocked(boolean maySkipMembers) {
    for (FollowerProgress each : followers.all()) {
      boolean skipped = each.isLearner() ? !each.isTracked() : maySkipMembers && each.isExcluded();
      if (!skipped && !each.isInSync()) {
        return true;
      }
    }
    return false;
  }

  /** A new epoch would abort a synchronisation, and discard the copy of a newcomer. */
  private boolean isTimeToRenew() {
    boolean someAbsent = false;
    for (FollowerProgress each : followers.all()) {
      if (each.state() == FollowerProgress.State.SYNCING) {
        return false;
      }
      someAbsent |= !each.isLearner() && !each.isExcluded() && !isReachable(each);
    }
    MoveProgress move = handover.progress();
    return context.nanos() - blockedSinceNanos >= intervalNanos(someAbsent)
        && (move == null || move.newcomers().stream().noneMatch(MoveProgress.Newcomer::inSync));
  }

  private void advanceBarrier(boolean crowded) {
    if (barrierSequence != NO_BARRIER && allReachedBarrier()) {
      if (crowded || !context.cleanup().hasBacklog(context.nanos())) {
        purgeThrough(barrierSequence);
      }
    } else if (context.nanos() - barrierSentNanos >= intervalNanos(crowded)) {
      sendBarrier();
    }
  }

  /** An unanswered barrier is repeated, not raised: a slow disk would never catch up with it. */
  private void sendBarrier() {
    barrierSentNanos = context.nanos();
    if (barrierSequence == NO_BARRIER) {
      long sequence = pending.heldByAllThrough(stream.lastSequence());
      barrierSequence = sequence;
      context
          .output()
          .whenLogDurable(() -> ownBarrierReached = Math.max(ownBarrierReached, sequence));
    }
    Barrier barrier =
        new Barrier(replica.segment(), replica.configuration().epoch(), barrierSequence);
    for (FollowerProgress each : followers.all()) {
      if (each.isInSync()) {
        context.output().send(each.node(), barrier);
      }
    }
  }

  private boolean allReachedBarrier() {
    for (FollowerProgress each : followers.all()) {
      if (each.isInSync() && each.barrierReached() < barrierSequence) {
        return false;
      }
    }
    return ownBarrierReached >= barrierSequence;
  }

  private void purgeThrough(long sequence) {
    Version through = new Version(replica.configuration().epoch(), sequence);
    if (stream.purge(through)) {
      barrierSequence = NO_BARRIER;
      mayPurgeOlderEpochs = false;
      context.cleanup().continuePurge(replica.segment(), replica.ownCopy(), context.nanos());
    }
  }

  private long intervalNanos(boolean urgent) {
    return context.settings().barrierInterval().toNanos() / (urgent ? CROWDED_SPEEDUP : 1);
  }

  private boolean isReachable(FollowerProgress follower) {
    return context.peers().isReachable(follower.node(), context.nanos());
  }
}
