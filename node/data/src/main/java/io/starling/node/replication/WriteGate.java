package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.CommandFlag;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import org.jspecify.annotations.Nullable;

/**
 * Delays the writes that an open primary cannot yet replicate as promised.
 *
 * <ul>
 *   <li>Every write waits until a new segment has its founding copies, which takes a new epoch.
 *   <li>The members are synchronised with a successor while it serves. A write at level {@code all}
 *       waits for that, but only briefly, because a member may be gone.
 * </ul>
 */
record WriteGate(
    boolean founding, long untilNanos, ProgressTracker followers, ReplicaContext context) {
  /** The gate of an epoch that begins now; null if it needs none. */
  static @Nullable WriteGate of(
      Configuration configuration,
      boolean handedOver,
      ProgressTracker followers,
      ReplicaContext context) {
    long until = context.nanos() + context.settings().resendAfter().toNanos();
    return handedOver || configuration.isFounding()
        ? new WriteGate(configuration.isFounding(), until, followers, context)
        : null;
  }

  boolean holdsBack(SegmentRequest request) {
    boolean lacksCopies =
        founding || (request.levels().write() == WriteLevel.ALL && !followers.allMembersInSync());
    return lacksCopies && request.is(CommandFlag.WRITE) && !hasExpired();
  }

  /** Whether it will delay no further write. */
  boolean hasExpired() {
    return !founding && context.nanos() - untilNanos >= 0;
  }
}
