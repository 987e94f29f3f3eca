package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.ReplicaEvent;

/** Stops keeping writes for replicas that lag or lost data; they are synchronised later. */
final class LaggingReplicas {
  /** A learner that has fallen behind this often should be replaced by another. */
  private static final int LEARNER_FALLS_MAX = 5;

  private final Configuration configuration;
  private final ReplicaContext context;
  private final ProgressTracker recipients;
  private final PendingWrites pending;
  private final LeaderSync sync;

  LaggingReplicas(
      Configuration configuration,
      ReplicaContext context,
      ProgressTracker recipients,
      PendingWrites pending,
      LeaderSync sync) {
    this.configuration = configuration;
    this.context = context;
    this.recipients = recipients;
    this.pending = pending;
    this.sync = sync;
  }

  /**
   * A replica that lost power may have lost what it acknowledged. It is synchronised before it
   * counts again, and no tombstone is dropped until then.
   */
  void distrustIf(boolean suspect, FollowerProgress recipient) {
    if (suspect && recipient.isInSync()) {
      fallBehind(recipient, "a member may have lost what it held");
    }
  }

  /** Gives up on replicas that have not acknowledged a write that committed long ago. */
  void giveUpOnSilent(WriteDelivery delivery) {
    for (FollowerProgress recipient : recipients.all()) {
      if (recipient.isTracked() && delivery.isOwedTooLong(recipient)) {
        fallBehind(recipient, "a member does not answer");
      }
    }
    pending.release(recipients.trackedSlots());
  }

  private void fallBehind(FollowerProgress recipient, String reason) {
    sync.fallBehind(recipient);
    if (!recipient.isLearner()) {
      pending.abandonWaitersForAll(reason);
    } else if (recipient.countFallingBehind() == LEARNER_FALLS_MAX) {
      context
          .output()
          .happened(
              new ReplicaEvent.LearnerLost(
                  configuration.segment(), configuration.epoch(), recipient.node()));
    }
  }
}
