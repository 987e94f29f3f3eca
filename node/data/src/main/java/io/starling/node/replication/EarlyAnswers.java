package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRouter.EarlyReceiver;
import io.starling.storage.id.FeatureLevel;

/**
 * Answers a forwarded write before its commit, if the forwarding node's own copy completes the
 * majority (docs/design/replication.md#early-answers).
 */
final class EarlyAnswers {
  private final ReplicaContext context;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final boolean allowed;

  EarlyAnswers(
      Configuration configuration,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending) {
    this.context = context;
    this.followers = followers;
    this.pending = pending;
    this.allowed = configuration.featureLevel() >= FeatureLevel.RESTORABLE;
  }

  /**
   * Call it once the primary's own copy is counted, and the reply has named all that it waits for.
   *
   * @param writer of a command whose changes were just sent
   */
  void offer(Waiter writer, WriteLevel level) {
    EarlyReceiver receiver = writer.earlyReceiver();
    if (receiver == null || !allowed || level != WriteLevel.QUORUM) {
      return;
    }
    FollowerProgress follower = followers.find(receiver.node());
    PendingWrite sent =
        follower == null || !isSound(follower) ? null : pending.awaitingOnly(follower.slot());
    // Keyspace events follow the commit, and the client's next write must not overtake them.
    if (sent != null && !context.output().commandServices().notifiesAny()) {
      writer.answerEarly(receiver, sent.write().version());
    }
  }

  private boolean isSound(FollowerProgress follower) {
    return !follower.isLearner() && follower.isInSync() && !followers.hasShortage();
  }
}
