package io.starling.node.replication;

import io.starling.gossip.agreement.AgreementMessage.Decided;
import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;

/**
 * To whom a member lends its segment: to the primary of the known epoch, while nothing about the
 * next one has been promised; and to the heir that this primary has proposed ({@link
 * SuccessorLeases}).
 */
final class LeaseGrantPolicy {
  private LeaseGrantPolicy() {}

  /** Whether it is lent, from now on. Who gets nothing is told why, if that helps. */
  static boolean lend(Replica replica, ReplicaContext context, NodeId asker, long epoch) {
    Configuration known = replica.configuration();
    if (epoch < known.epoch()) {
      context.output().send(asker, new Decided(known));
    }
    boolean isEntitled =
        replica.isWedged() ? replica.chain().isSuccessor(asker) : asker.equals(known.primary());
    if (epoch != known.epoch() || !isEntitled || !replica.isMember()) {
      return false;
    }
    if (!replica.isEpochDurable() || replica.marks().suspect()) {
      replica.role().refusedToLend();
      return false;
    }
    context.granted().grant(known.segment(), context.nanos());
    return true;
  }
}
