package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.ReplicaEvent;

/** Stops keeping writes for replicas that lag or lost data; they are synchronised later. */
final class LaggingReplicas {
  /** A learner that has fallen behind this often should be replaced by another. */
  private static final int LEARNER_FALLS_MAX = 5;

  private final Configuration configuration;
  private final ReplicaContext context;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final LeaderSync sync;

  LaggingReplicas(
      Configuration configuration,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending,
      LeaderSync sync) {
    this.configuration = configuration;
    this.context = context;
    this.followers = followers;
    this.pending = pending;
    this.sync = sync;
  }

  /**
   * A replica that lost power may have lost what it acknowledged. It is synchronised before it
   * counts again, and no tombstone is dropped until then.
   */
  void distrustIf(boolean suspect, FollowerProgress follower) {
    if (suspect && follower.isInSync()) {
      fallBehind(follower, "a replica may have lost data");
    }
  }

  /** Gives up on replicas that have not acknowledged a write that committed long ago. */
  void giveUpOnSilent(WriteDelivery delivery) {
    for (FollowerProgress follower : followers.all()) {
      if (follower.isTracked() && delivery.isOwedTooLong(follower)) {
        fallBehind(follower, "a replica is not responding");
      }
    }
    pending.release(followers.trackedSlots());
  }

  private void fallBehind(FollowerProgress follower, String reason) {
    sync.fallBehind(follower);
    if (!follower.isLearner()) {
      pending.abandonWaitersForAll(reason);
    } else if (follower.countFallingBehind() == LEARNER_FALLS_MAX) {
      context
          .output()
          .happened(
              new ReplicaEvent.LearnerLost(
                  configuration.segment(), configuration.epoch(), follower.node()));
    }
  }

  /** Whether a write has waited too long for a majority. */
  boolean isWriteOverdue(WriteDelivery delivery) {
    PendingWrite oldest = pending.oldestUncommitted();
    return oldest != null && context.nanos() - oldest.createdAtNanos() > delivery.timeoutNanos();
  }

  /** With too many members full, no other primary could commit the write either. */
  void giveUpOnFull(WriteDelivery delivery) {
    if (followers.tooManyFull() && isWriteOverdue(delivery)) {
      pending.abandonWaitersForCommit("too many replicas are out of memory or disk space");
    }
  }
}
