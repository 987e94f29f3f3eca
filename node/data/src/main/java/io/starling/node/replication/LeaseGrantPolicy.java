package io.starling.node.replication;

import io.starling.gossip.agreement.AgreementMessage.Decided;
import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;

/**
 * Decides which node a member grants a segment's lease to: the current primary, as long as the
 * member has made no promise for the next epoch, or the successor that this primary proposed
 * ({@link SuccessorLeases}).
 */
final class LeaseGrantPolicy {
  private LeaseGrantPolicy() {}

  /**
   * Grants the lease if allowed, and returns whether it did. A requester in an older epoch is sent
   * the current configuration.
   */
  static boolean grantLease(
      ReplicaState replica,
      ReplicaContext context,
      Role role,
      NodeId asker,
      long epoch,
      boolean half) {
    Configuration known = replica.configuration();
    if (epoch < known.epoch()) {
      context.output().send(asker, new Decided(known));
    }
    boolean isEntitled =
        replica.isWedged() ? replica.chain().isSuccessor(asker) : asker.equals(known.primary());
    if (epoch != known.epoch() || !isEntitled || !replica.isMember()) {
      return false;
    }
    if (asker.equals(known.primary())) {
      replica.failover().sawPrimary();
    }
    if (!replica.isEpochDurable() || replica.marks().suspect()) {
      role.refusedLease();
      return false;
    }
    context.granted().grant(known.segment(), context.nanos(), half);
    return true;
  }

  /**
   * Until when a member supports no other primary. One that is still connected may only be paused,
   * and gets the full length of a half lease.
   */
  static long boundUntilNanos(Configuration known, ReplicaContext context) {
    return context.peers().isDisconnected(known.primary())
        ? context.granted().reliedOnUntilNanos(known.segment())
        : context.granted().lentUntilNanos(known.segment());
  }
}
