package io.starling.node.control.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The decisions in progress, at most one per segment. */
final class PendingDecisions {
  private final TreeMap<Integer, PendingDecision> bySegment = new TreeMap<>();

  /** Segments that an operator wants on a node that does not stay just now. */
  private final TreeSet<Integer> resting = new TreeSet<>();

  Collection<PendingDecision> all() {
    return Collections.unmodifiableCollection(bySegment.values());
  }

  boolean concern(int segment) {
    return bySegment.containsKey(segment);
  }

  /** Whether an operator wants a segment elsewhere. */
  boolean isOrdered(int segment) {
    PendingDecision decision = bySegment.get(segment);
    return decision != null && decision.isManual();
  }

  /** Whether a segment is on its way back to where it was. */
  boolean isUndone(int segment) {
    PendingDecision decision = bySegment.get(segment);
    return decision != null && decision.is(MoveKind.UNDO);
  }

  /** The node to which this primary has decided by itself to pass a segment's role. */
  Optional<NodeId> automaticSuccessor(int segment) {
    return Optional.ofNullable(bySegment.get(segment))
        .filter(decision -> decision.wanted() != null && !decision.isManual())
        .filter(decision -> decision.move() instanceof Move.PassRole)
        .map(PendingDecision::target);
  }

  /** Forgets what no operator wants. */
  void keepOrders() {
    bySegment.values().removeIf(decision -> !decision.isManual());
  }

  /** Takes the place of what was wished of the segment. */
  void put(PendingDecision decision) {
    bySegment.put(decision.move().segment(), decision);
  }

  /** Records and returns a decision of the primary that needs no load correction. */
  PendingDecision add(
      Configuration known,
      Placement<NodeId> to,
      MoveKind kind,
      BalancerInput around,
      long nowNanos) {
    PendingDecision decision =
        PendingDecision.of(around.self(), known, to, kind, around.bytes(known.segment()), nowNanos);
    put(decision);
    return decision;
  }

  /** Answers what was wished; null if nothing was. */
  @Nullable PendingDecision remove(int segment) {
    return bySegment.remove(segment);
  }

  /**
   * Removes and returns the decision to move a segment to a node. An order stays until it times
   * out.
   */
  @Nullable PendingDecision giveUp(int segment, NodeId target, long nowNanos) {
    PendingDecision decision = bySegment.get(segment);
    return decision != null
            && decision.target().equals(target)
            && !(decision.isManual() && nowNanos - decision.untilNanos() < 0)
            && bySegment.remove(segment, decision)
        ? decision
        : null;
  }

  /**
   * Forgets what was wished for nodes that do not stay, and answers what has taken too long. What
   * an operator wants rests until then: the node may only have been out of sight.
   */
  List<PendingDecision> tick(BalancerInput around, long nowNanos) {
    resting.clear();
    if (bySegment.isEmpty()) {
      return List.of();
    }
    bySegment.values().removeIf(decision -> !decision.isManual() && !isPossible(decision, around));

    bySegment.forEach((segment, decision) -> {
      if (!isPossible(decision, around)) {
        resting.add(segment);
      }
    });
    List<PendingDecision> overdue =
        bySegment.values().stream()
            .filter(decision -> decision.isOverdue(around.arriving(), nowNanos))
            .toList();
    bySegment.values().removeAll(overdue);
    return overdue;
  }

  /** A node that yields still takes a copy that adds a zone. */
  private static boolean isPossible(PendingDecision decision, BalancerInput around) {
    MigrationRequest wanted = decision.wanted();
    return around.stays(decision.target())
        || (wanted != null
            && wanted.kind() == MoveKind.SPREAD
            && !wanted.placement().primary().equals(decision.target())
            && around.yields(decision.target()));
  }

  SortedMap<Integer, PendingDecision> snapshot() {
    return new TreeMap<>(bySegment);
  }

  /** What is wanted of this node's segments, decisions included. */
  SortedMap<Integer, MigrationRequest> over(SortedMap<Integer, MigrationRequest> structural) {
    if (bySegment.isEmpty()) {
      return structural;
    }
    TreeMap<Integer, MigrationRequest> all = new TreeMap<>(structural);
    bySegment.forEach((segment, decision) -> {
      MigrationRequest wanted = decision.wanted();
      boolean possible = isPresent(structural.get(segment), decision.from());
      if (wanted != null && possible && !resting.contains(segment)) {
        all.put(segment, wanted);
      }
    });
    return all;
  }

  /** Whether nothing is structurally wrong with a configuration. */
  static boolean isPresent(@Nullable MigrationRequest need, Configuration known) {
    return need != null
        && need.placement().members().equals(known.members())
        && need.placement().primary().equals(known.primary());
  }
}
