package io.starling.node.replication;

import io.starling.gossip.agreement.AgreementMessage.Propose;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.lease.HeldLease;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leases of an <em>heir</em>: a node that the primary has proposed as its successor. It asks
 * for them while the members vote, and so serves as soon as it hears of the decision, which is a
 * round trip sooner. Until then they are good for nothing; why they count from then on says {@link
 * HeldLease}.
 *
 * <p>It asks for a moment only. Who has lent a segment lets nobody but the primary finish the vote,
 * and that one may have died.
 */
final class SuccessorLeases {
  /** Of a lease. */
  private static final int MOMENT_PART = 32;

  private final Configuration proposed;
  private final List<NodeId> lenders;
  private final HeldLease lease;
  private final long asksUntilNanos;

  private SuccessorLeases(Configuration known, Configuration proposed, ReplicaContext context) {
    this.proposed = proposed;
    this.lenders = proposed.othersThan(context.self()).stream().filter(known::hasMember).toList();
    this.lease = new HeldLease(lenders, /* selfCounts= */ true);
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
  List<NodeId> lendersToAsk(long nowNanos) {
    return nowNanos - asksUntilNanos < 0 ? lenders : List.of();
  }

  void lentBy(NodeId member, long trustedUntilNanos) {
    lease.grantedBy(member, trustedUntilNanos);
  }

  /** What was lent; null if something else was decided than was proposed. */
  @Nullable HeldLease leaseFor(Configuration decided) {
    return decided.equals(proposed) ? lease : null;
  }
}
