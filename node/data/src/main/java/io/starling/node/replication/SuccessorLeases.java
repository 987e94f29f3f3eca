package io.starling.node.replication;

import io.starling.gossip.agreement.AgreementMessage.Propose;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.lease.HeldLease;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Leases acquired in advance by the primary's proposed successor. Requesting them during the vote
 * lets it serve as soon as it learns the decision, one round trip earlier. They have no effect
 * before the decision; {@link HeldLease} explains why they are valid after it.
 *
 * <p>The successor requests them only briefly: a member that has granted a lease lets only the
 * primary finish the vote, and the primary may have died.
 */
final class SuccessorLeases {
  /** Of a lease. */
  private static final int MOMENT_PART = 32;

  private final Configuration proposed;
  private final List<NodeId> grantors;
  private final HeldLease lease;
  private final long asksUntilNanos;

  private SuccessorLeases(Configuration known, Configuration proposed, ReplicaContext context) {
    this.proposed = proposed;
    this.grantors = proposed.othersThan(context.self()).stream().filter(known::hasMember).toList();
    this.lease = new HeldLease(grantors, /* selfCounts= */ true);
    this.asksUntilNanos = context.nanos() + context.settings().lease().grantedNanos() / MOMENT_PART;
  }

  /** What a proposal brings this node; null if it is none of the primary, or names another. */
  static @Nullable SuccessorLeases of(
      Propose propose, Configuration known, ReplicaContext context) {
    boolean isSuccessor =
        propose.ballot().round() == 0
            && propose.known().equals(known)
            && propose.value().primary().equals(context.self());
    return isSuccessor ? new SuccessorLeases(known, propose.value(), context) : null;
  }

  /** Those who are members now and will stay so; none once the moment is over. */
  List<NodeId> grantorsToAsk(long nowNanos) {
    return nowNanos - asksUntilNanos < 0 ? grantors : List.of();
  }

  void leaseGrantedBy(NodeId member, long trustedUntilNanos) {
    lease.grantedBy(member, trustedUntilNanos);
  }

  /** What was lent; null if something else was decided than was proposed. */
  @Nullable HeldLease leaseFor(Configuration decided) {
    return decided.equals(proposed) ? lease : null;
  }
}
