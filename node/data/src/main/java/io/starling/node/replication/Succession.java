package io.starling.node.replication;

import io.starling.gossip.agreement.Accepted;
import io.starling.gossip.agreement.AgreementMessage.Decided;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.lease.HeldLease;
import io.starling.node.replication.protocol.ReplicaMessage.NowOpen;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a node's role in a new epoch, and whether its primary must run epoch recovery.
 *
 * <p><b>An epoch that was handed over is open as soon as its primary learns of it.</b> The previous
 * primary has stopped evaluating commands, whatever is decided. It proposed its successor only
 * after all writes of its epoch were committed and the successor held them. So the local copy
 * equals the result of a merge (I11), and a majority has all of it. This holds only for the process
 * that got the handover, since a power loss may drop its latest writes. The other guarantees of
 * epoch recovery (docs/design/replication.md#epoch-recovery) hold as follows:
 *
 * <ul>
 *   <li><i>A majority accepts no more writes of older epochs:</i> there are none. No other node
 *       leads either. Evaluation needs leases, and these come only from members that are bound to
 *       this epoch, or that granted this node a lease in the previous one ({@link HeldLease}).
 *   <li><i>A majority has the epoch as its base,</i> which separates unacknowledged writes of older
 *       epochs from acknowledged ones (I5): the previous epoch left no such writes. The next merge
 *       treats both epochs as one. Its highest base is at least that of the last epoch opened by a
 *       merge, and a copy with a higher base lacks nothing older. The base is raised while the
 *       primary serves.
 *   <li><i>No two processes lead the same epoch:</i> before this node evaluates anything, its disk
 *       records that it knows the epoch, has accepted it, or is staged for it. In the last two
 *       cases it may restart before it learns of the epoch. It then follows in that epoch, and
 *       proposes the next.
 * </ul>
 */
final class Succession {
  private static final long NONE = 0;

  private final Replica replica;
  private final ReplicaState state;
  private final ReplicaContext context;

  /** The epoch after the known one, if an earlier process may have led it. */
  private long mayHaveLed;

  private boolean wasForgetful;

  private @Nullable NodeId predecessor;

  /**
   * @param onDisk the record that an earlier process left
   */
  Succession(Replica replica, ReplicaContext context, SegmentRecord onDisk) {
    this.replica = replica;
    this.state = replica.state();
    this.context = context;
    Accepted accepted = onDisk.chain().accepted();
    long next = onDisk.chain().nextEpoch();
    this.mayHaveLed = onDisk.marks().isStagedFor(next) ? next : NONE;
    if (accepted != null && accepted.value().primary().equals(context.self())) {
      mayHaveLed = accepted.value().epoch();
    }
    this.wasForgetful = onDisk.chain().forgetful();
  }

  /** A node that recalls its votes learns only then which epoch it may have led. */
  void storing(ChainState next) {
    Accepted accepted = next.accepted();
    if (wasForgetful && accepted != null && accepted.value().primary().equals(context.self())) {
      mayHaveLed = accepted.value().epoch();
    }
    wasForgetful = next.forgetful();
  }

  /** Whether a later process will know that this node may have led the epoch. */
  boolean isNoted() {
    return state.isEpochDurable() || replica.marks().isStagedFor(replica.configuration().epoch());
  }

  /**
   * The role in an epoch that has just been adopted.
   *
   * @param wasEqual whether this process led the previous epoch, or its copy was made equal to that
   *     primary's
   */
  Role begin(Configuration previous, boolean wasEqual) {
    UndoneFlush.rollBack(state);
    Configuration known = replica.configuration();
    state.failover().adopted(known);
    if (wasEqual) {
      state.failover().sawPrimary();
    }
    predecessor = known.epoch() == previous.epoch() + 1 ? previous.primary() : null;
    if (!leads()) {
      boolean departs = previous.hasMember(context.self()) && !replica.isMember();
      return new Follower(state, context, departs);
    }
    boolean isWhole =
        wasEqual
            && !state.order().isIncomplete()
            && !replica.marks().suspect()
            && !state.damage().exists()
            && !state.ownCopy().needsStoring();
    return state.chain().isHandedOver() && isWhole
        ? succeed(known)
        : new EpochRecovery(replica, context);
  }

  /** The members hear of the epoch before they are asked for leases in it, or sent its writes. */
  private Leader succeed(Configuration known) {
    List<NodeId> others = known.othersThan(context.self());
    others.forEach(member -> context.output().send(member, new Decided(known)));
    context.requestLeases(replica.segment());
    HeldLease held = replica.role().leaseFor(known);
    HeldLease lease = held == null ? new HeldLease(others, true) : held.inNextEpoch(others);
    return Leader.successor(replica, context, lease);
  }

  /**
   * The role after something went wrong with the copy. A primary whose merge may have reached
   * others proposes a new epoch, so that one base never stands for two states.
   */
  Role beginAgain() {
    UndoneFlush.rollBack(state);
    boolean merged = replica.leader().isPresent() && state.order().isEnforced();
    return leads() && !merged
        ? new EpochRecovery(replica, context)
        : new Follower(state, context, false);
  }

  /** Notifies the nodes where requests may be waiting: the members and the previous primary. */
  void tellThatItServes() {
    Configuration known = replica.configuration();
    TreeSet<NodeId> told = new TreeSet<>(known.members());
    if (predecessor != null) {
      told.add(predecessor);
    }
    told.remove(context.self());
    NowOpen open = new NowOpen(known.segment(), known.epoch());
    told.forEach(node -> context.output().send(node, open));
  }

  /** Without a copy there is nothing to merge into: a primary then proposes the next epoch. */
  private boolean leads() {
    Configuration known = replica.configuration();
    return known.primary().equals(context.self())
        && known.epoch() != mayHaveLed
        && state.failover().mayLead(known)
        && !state.chain().state().forgetful()
        && replica.copy() != null;
  }
}
