package io.starling.node.replication;

import io.starling.gossip.agreement.Accepted;
import io.starling.gossip.agreement.AgreementMessage.Decided;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.lease.HeldLease;
import io.starling.node.replication.protocol.ReplicaMessage.NowOpen;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * As what a node begins an epoch, and whether a primary has to gather copies first.
 *
 * <p><b>An epoch that was handed over is open as soon as its primary knows of it.</b> The primary
 * before it evaluates nothing any more, whatever is decided, and has proposed its successor only
 * when every write of its epoch was committed and the successor held them all. So the copy here is
 * what a merge would come to (I11), and all of it is on a majority, as long as the process lives to
 * which the epoch was handed: of what that held a loss of power may have taken the end. What else
 * an opening sees to (docs/design/replication.md#epoch-recovery) is seen to like this:
 *
 * <ul>
 *   <li><i>A majority takes no more writes of older epochs:</i> there are none. Nor does anybody
 *       else lead: the leases without which nothing is evaluated come only from members that are
 *       bound to the epoch, or that have lent the segment to this node in the one before ({@link
 *       HeldLease}).
 *   <li><i>A majority has the epoch as its base,</i> so that leftovers of older ones, which were
 *       never acknowledged, are told from what was (I5): the epoch before has left none. Whoever
 *       merges next takes the two for one: its highest base is that of the last epoch that was
 *       opened by a merge, or a later one, and a copy with a higher base lacks nothing older. The
 *       base is raised while the primary serves.
 *   <li><i>No process leads an epoch that one before it has led:</i> before it evaluates anything
 *       it is on disk that this node knows the epoch, has accepted it, or is staged for it. With
 *       the latter two it may come back and learn of the epoch only then; it follows in it, and
 *       proposes the next.
 * </ul>
 */
final class Succession {
  private static final long NONE = 0;

  private final Replica replica;
  private final ReplicaState state;
  private final ReplicaContext context;

  /** The epoch after the known one, if an earlier process may have led it. */
  private final long mayHaveLed;

  private @Nullable NodeId predecessor;

  /**
   * @param onDisk what an earlier process has left
   */
  Succession(Replica replica, ReplicaContext context, SegmentRecord onDisk) {
    this.replica = replica;
    this.state = replica.state();
    this.context = context;
    Accepted accepted = onDisk.chain().accepted();
    long next = onDisk.chain().nextEpoch();
    boolean isOwn = accepted != null && accepted.value().primary().equals(context.self());
    this.mayHaveLed = isOwn || onDisk.marks().isStagedFor(next) ? next : NONE;
  }

  /** Whether a process after this one will know that the epoch may have been led here. */
  boolean isNoted() {
    return state.isEpochDurable() || replica.marks().isStagedFor(replica.configuration().epoch());
  }

  /**
   * The role in an epoch that has just been adopted.
   *
   * @param wasEqual whether this process has led the epoch before, or its copy was made equal to
   *     the one that did
   */
  Role begin(Configuration previous, boolean wasEqual) {
    UndoneFlush.rollBack(state);
    Configuration known = replica.configuration();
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

  /** Tells those where requests wait for the segment: the members, and the primary before. */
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
        && replica.copy() != null;
  }
}
