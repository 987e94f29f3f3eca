package io.starling.node.replication;

import io.starling.node.cleanup.PurgeProtocol;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.ReplicaMessage.Barrier;
import io.starling.storage.entry.Version;

/** Sends a primary's barriers and purges, and tracks which copies have reached a barrier. */
final class PurgeBarriers implements PurgeProtocol {
  private final ReplicaState replica;
  private final ReplicaContext context;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final WriteStream stream;
  private final Handover handover;
  private long ownBarrierReached = -1;

  PurgeBarriers(
      ReplicaState replica,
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
  }

  @Override
  public boolean majorityHasCurrentBase() {
    return replica.marks().base() == replica.configuration().epoch()
        && !replica.damage().exists()
        && followers.membersInSync() >= replica.configuration().majority();
  }

  @Override
  public boolean areCopiesInSync(boolean skipExcluded) {
    for (FollowerProgress each : followers.all()) {
      boolean skipped = each.isLearner() ? !each.isTracked() : skipExcluded && each.isExcluded();
      if (!skipped && !each.isInSync()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public long newBarrier() {
    long sequence = pending.heldByAllThrough(stream.lastSequence());
    context
        .output()
        .whenLogDurable(() -> ownBarrierReached = Math.max(ownBarrierReached, sequence));
    return sequence;
  }

  @Override
  public void sendBarrier(long sequence) {
    Barrier barrier = new Barrier(replica.segment(), replica.configuration().epoch(), sequence);
    for (FollowerProgress each : followers.all()) {
      if (each.isInSync()) {
        context.output().send(each.node(), barrier);
      }
    }
  }

  @Override
  public boolean isBarrierReached(long sequence) {
    for (FollowerProgress each : followers.all()) {
      if (each.isInSync() && each.barrierReached() < sequence) {
        return false;
      }
    }
    return ownBarrierReached >= sequence;
  }

  @Override
  public boolean purgeThrough(long sequence) {
    return stream.purge(new Version(replica.configuration().epoch(), sequence));
  }

  @Override
  public void excludeUnreachable() {
    var absent = followers.all().stream().filter(each -> !isReachable(each)).toList();
    if (absent.size() <= followers.spareMembers()) {
      absent.forEach(FollowerProgress::exclude);
    }
  }

  @Override
  public boolean hasUnreachableMember() {
    return followers.all().stream()
        .anyMatch(each -> !each.isLearner() && !each.isExcluded() && !isReachable(each));
  }

  @Override
  public boolean mayRenewEpoch() {
    if (followers.all().stream().anyMatch(each -> each.state() == FollowerProgress.State.SYNCING)) {
      return false;
    }
    MoveProgress move = handover.progress();
    return move == null || move.newcomers().stream().noneMatch(MoveProgress.Newcomer::inSync);
  }

  @Override
  public void renewEpoch() {
    handover.renew();
  }

  private boolean isReachable(FollowerProgress follower) {
    return context.peers().isReachable(follower.node(), context.nanos());
  }
}
