package io.starling.chaos.evaluation.balance;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.MoveCause;
import io.starling.gossip.status.MovePhase;
import io.starling.gossip.status.MoveStatus;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.migration.MoveView;
import io.starling.storage.id.NodeId;
import java.util.List;

/** A move that the primary of a segment is carrying out. */
final class Trip {
  final Configuration from;
  final MigrationRequest request;

  /** Nodes that receive a copy; empty if only the primary role moves. */
  final List<NodeId> targets;

  int offers;
  int offeredAtSecond;
  boolean granted;

  /** Whether its source was saturated when it was requested. */
  boolean relieves;

  /** When its data starts to flow, after the earlier copies of the same primary. */
  double sendsFromSecond;

  double bytesPerSecond;

  /** When it arrives if granted, otherwise when it is offered next. */
  int dueSecond;

  Trip(Configuration from, MigrationRequest request) {
    this.from = from;
    this.request = request;
    this.targets =
        request.placement().members().stream().filter(node -> !from.hasMember(node)).toList();
  }

  boolean balances() {
    return request.kind() == MoveKind.BALANCE;
  }

  long bytes() {
    return request.bytes() * targets.size();
  }

  double bytesSentBy(int second) {
    return Math.clamp((second - sendsFromSecond) * bytesPerSecond, 0, (double) bytes());
  }

  MoveView view() {
    return new MoveView(from, request, targets, granted, offers, "");
  }

  /** The node that loses the role or the copy. */
  NodeId source() {
    return from.members().stream()
        .filter(node -> !targets.isEmpty() && !request.placement().members().contains(node))
        .findFirst()
        .orElse(from.primary());
  }

  MoveStatus status() {
    return new MoveStatus(
        from.segment(),
        source(),
        targets.isEmpty() ? request.placement().primary() : targets.getFirst(),
        request.kind() == MoveKind.DRAIN ? MoveCause.DRAIN : MoveCause.BALANCE,
        granted ? MovePhase.LOADING : MovePhase.OFFERED,
        0,
        bytes(),
        0,
        0,
        offers,
        "");
  }
}
