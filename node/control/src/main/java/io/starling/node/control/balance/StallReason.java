package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.Resources;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Finds the main obstacle that keeps an overloaded node from starting a move. */
final class StallReason {
  private StallReason() {}

  /** A clause for operators, without users' text. */
  static String of(BalancerState state, LoadDecisions load, MoveConstraints allowed) {
    ProjectedCluster cluster = allowed.cluster();
    if (!cluster.input().stays(state.self)) {
      return Standstill.SELF_LEAVING.text();
    }
    if (cluster.input().peers().stream()
        .noneMatch(
            peer ->
                peer.stays()
                    && !peer.id().equals(state.self)
                    && !state.isOverloaded(cluster.report(peer.id()))
                    && !cluster.report(peer.id()).isSaturated())) {
      return "no other node has spare capacity; add nodes";
    }
    if (!cluster.moves().isEmpty()) {
      return "its earlier moves are still in progress";
    }
    LoadReport own = cluster.report(state.self);
    List<Integer> loops = state.overloadedLoops(own);
    if (!state.isOverloaded(own) && !loops.isEmpty()) {
      return LoopRelief.obstacle(state, allowed, loops.getFirst());
    }
    Standstill standstill = load.relieve(allowed, /* cpuWaits= */ false).decision().standstill();
    if (standstill == Standstill.CHURN_SPENT) {
      return "its " + standstill.text();
    }
    if (standstill == Standstill.SELF_DISTRUSTED) {
      return "its event loops lag too much to send copies, and no backup can take a primary role";
    }
    if (standstill != Standstill.NOT_OVER) {
      return ofBusiestSegment(state, allowed);
    }
    if (state.utilisation(own.movable(), own.capacity()) <= state.policy.nodeThreshold()) {
      return "the excess is work that does not move with a segment, such as forwarding, copying or garbage collection";
    }
    return state.outlook.isBackedOff()
        ? "the load is too noisy for copies to help, and no backup can take a primary role"
        : "the other nodes are nearly as busy; add nodes";
  }

  /** The verdict on the move of that segment that would gain most. */
  private static String ofBusiestSegment(BalancerState state, MoveConstraints allowed) {
    ProjectedCluster cluster = allowed.cluster();
    Resources capacity = cluster.report(state.self).capacity();
    int segment =
        Collections.max(
                cluster.input().own().segments(),
                Comparator.comparingDouble(
                    each -> state.utilisation(each.recent().here(), capacity)))
            .segment();
    return state
        .rule
        .overload()
        .within(allowed)
        .explain(cluster.overloadView(), cluster, segment)
        .stream()
        .max(Comparator.comparingDouble(Explanation::gain))
        .map(best -> "the best move of its busiest segment is ruled out: " + best.verdict().text())
        .orElse(
            "it is a backup of its busiest segment, and every other node has a copy; add nodes");
  }
}
