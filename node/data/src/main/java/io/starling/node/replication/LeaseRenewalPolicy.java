package io.starling.node.replication;

import io.starling.node.lease.HeldLease;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * Decides whether a primary keeps asking for leases. It stops when it is stuck, so that another
 * member can take over. The members' side is {@link LeaseGrantPolicy}.
 */
final class LeaseRenewalPolicy {
  /** A primary is stuck if its epoch is still closed after so many lease times. */
  private static final int CLOSED_LEASES_MAX = 100;

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final HeldLease lease;
  private final ProgressTracker followers;
  private final LaggingReplicas lagging;
  private final WriteDelivery delivery;
  private boolean open;

  /** When the epoch opened; until then, when this role began. */
  private long sinceNanos;

  LeaseRenewalPolicy(
      ReplicaState replica,
      ReplicaContext context,
      HeldLease lease,
      ProgressTracker followers,
      LaggingReplicas lagging,
      WriteDelivery delivery) {
    this.replica = replica;
    this.context = context;
    this.lease = lease;
    this.followers = followers;
    this.lagging = lagging;
    this.delivery = delivery;
    this.sinceNanos = context.nanos();
  }

  void opened() {
    open = true;
    sinceNanos = context.nanos();
  }

  /** The members to ask in this heartbeat. */
  List<NodeId> grantorsToAsk() {
    if (context.isAiling(context.self()) && abdicates()) {
      replica.wake();
      return List.of();
    }
    if (!lease.isHeld(context.nanos())) {
      replica.wake();
    } else if (context.schedule().isQuiescent(replica.segment())) {
      return followers.otherMembers();
    }
    return replica.isWedged() || isStuck() ? List.of() : followers.otherMembers();
  }

  private boolean abdicates() {
    return context.abdicatesTo(
        open ? followers.equalMembers() : followers.otherMembers(), replica.configuration());
  }

  /** An open primary is stuck if it, or a write, has lacked a majority for over two lease times. */
  private boolean isStuck() {
    long length = context.settings().lease().grantedNanos();
    if (!open) {
      return context.nanos() - sinceNanos > CLOSED_LEASES_MAX * length;
    }
    long then = context.nanos() - 5 * length / 2 - delivery.congestionNanos();
    return (then - sinceNanos > 0 && !lease.isHeld(then))
        || (lagging.isWriteOverdue(delivery) && !followers.tooManyFull());
  }

  /**
   * A member that can grant leases has answered in this epoch. It may not have known the epoch when
   * it was last asked, so missing leases are requested again at once.
   */
  void memberAnswered() {
    if (!lease.isHeld(context.nanos())) {
      context.requestLeases(replica.segment());
    }
  }
}
