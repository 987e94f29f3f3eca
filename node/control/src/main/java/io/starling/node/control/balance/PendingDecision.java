package io.starling.node.control.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.Move.PassRole;
import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * A decision in progress.
 *
 * @param from the configuration for which it is valid
 * @param wanted the migration if this node is the primary; null if it asks the primary
 * @param target receives the copy or role
 * @param correction applied to reported loads meanwhile
 * @param untilNanos deadline, ignored while data is being transferred
 */
record PendingDecision(
    Move<NodeId> move,
    Configuration from,
    @Nullable MigrationRequest wanted,
    NodeId target,
    Correction correction,
    long untilNanos) {
  private static final Duration ROLE_MAX = Duration.ofSeconds(15);
  private static final Duration COPY_MAX = Duration.ofMinutes(15);

  /** One whose load is not reckoned with while it is carried out. */
  static PendingDecision of(
      NodeId self,
      Configuration known,
      Placement<NodeId> to,
      MoveKind kind,
      long bytes,
      long nowNanos) {
    NodeId target = targetOf(known, to);
    Move<NodeId> move =
        known.hasMember(target)
            ? new PassRole<>(known.segment(), target)
            : new MoveCopy<>(known.segment(), leaver(self, known, to), target);
    return new PendingDecision(
        move,
        known,
        new MigrationRequest(to, kind, bytes),
        target,
        new Correction(target, ResourceVector.ZERO, ResourceVector.ZERO),
        nowNanos + COPY_MAX.toNanos());
  }

  /** Where a node takes a segment that it decides to move; null if that is not its business. */
  static @Nullable MigrationRequest wanted(
      NodeId self, Move<NodeId> move, Configuration known, long bytes) {
    if (!known.primary().equals(self)) {
      return null;
    }
    List<NodeId> members = new ArrayList<>(known.members());
    NodeId primary = move.to();
    if (move instanceof MoveCopy<NodeId> copy) {
      members.remove(copy.from());
      members.add(copy.to());
      primary = copy.from().equals(self) ? copy.to() : self;
    }
    return new MigrationRequest(new Placement<>(primary, members), MoveKind.BALANCE, bytes);
  }

  /** Whether an operator wants it. */
  boolean isManual() {
    return is(MoveKind.MANUAL);
  }

  /** Whether this node carries it out, as a move of this kind. */
  boolean is(MoveKind kind) {
    return wanted != null && wanted.kind() == kind;
  }

  /** The size of the copy that leaves this node for load or space; otherwise 0. */
  double bytes() {
    return move instanceof MoveCopy ? correction.relieved().memory() : 0;
  }

  /** The same in another epoch of the same members and primary. */
  PendingDecision inEpochOf(Configuration renewed) {
    return new PendingDecision(move, renewed, wanted, target, correction, untilNanos);
  }

  /** When a move that the rule has chosen has taken too long. */
  static long limit(Move<NodeId> move, long nowNanos) {
    return nowNanos + (move instanceof PassRole ? ROLE_MAX : COPY_MAX).toNanos();
  }

  /** Who gets a copy, or the role alone. */
  private static NodeId targetOf(Configuration known, Placement<NodeId> to) {
    return to.members().stream()
        .filter(node -> !known.hasMember(node))
        .findFirst()
        .orElse(to.primary());
  }

  private static NodeId leaver(NodeId self, Configuration known, Placement<NodeId> to) {
    return known.members().stream()
        .filter(node -> !to.members().contains(node))
        .findFirst()
        .orElse(self);
  }

  /**
   * Whether it has taken too long. A large copy takes as long as it takes, and so do those that
   * wait for it.
   *
   * @param arriving the nodes at which something of a copy from here has arrived lately
   */
  boolean isOverdue(SortedSet<NodeId> arriving, long nowNanos) {
    boolean queues = is(MoveKind.SPREAD) || (move instanceof MoveCopy && wanted != null);
    boolean ships = queues && arriving.contains(target);
    return !ships && nowNanos - untilNanos >= 0;
  }

  /** What it does to its segment. */
  String text() {
    return switch (move) {
      case PassRole<NodeId> role -> "passes the primary role to " + role.to();
      case MoveCopy<NodeId> copy -> "moves the copy of " + copy.from() + " to " + copy.to();
    };
  }
}
