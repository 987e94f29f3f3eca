package io.starling.node.control.balance;

import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Urgency;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;

/**
 * Asks the rules in the order of their {@link Priority}. Each sees the cluster as it will be after
 * the moves ranked above its own, so no rule has to revoke another's choice.
 */
final class MovePlanner {

  final SpreadDecisions spreading;
  final CapacityDecisions capacity;
  final LoadRule load;
  final StallMonitor stall;
  final Reliefs reliefs;
  private final BalancerState state;

  MovePlanner(BalancerState state, SpreadSettings spread) {
    this.state = state;
    this.spreading = new SpreadDecisions(state, spread);
    this.capacity = new CapacityDecisions(state);
    this.reliefs = new Reliefs(state.memory);
    this.load = new LoadRule(state, reliefs, spreading, capacity);
    this.stall = new StallMonitor(state);
  }

  /** Advances the rules, and makes the moves of this second pending. */
  MovePlan decide(ProjectedCluster cluster) {
    spreading.observe(cluster, !cluster.risks().isEmpty());
    capacity.observe(cluster);
    load.observe(cluster);
    MovePlan plan = plan(cluster);
    start(plan, cluster.reported.nowNanos, cluster.reported.nowMillis);
    reliefs.started(plan.ranked(), cluster);
    return plan;
  }

  /** Changes nothing. */
  MovePlan plan(ProjectedCluster cluster) {
    MovePlan plan = new MovePlan(cluster, state.memory, state.history);
    plan.offer(spreading.zoneCandidates());
    plan.offer(capacity.candidates());
    load.decide(Urgency.SATURATION, plan);
    load.decide(Urgency.SURGE, plan);
    load.decide(Urgency.OVERLOAD, plan);
    plan.offer(spreading.fillCandidates());
    load.decide(Urgency.SHED, plan);
    return plan;
  }

  /** A target has refused a move, or it has timed out. */
  void failed(PendingDecision decision, long nowMillis) {
    state.memory.refused(decision.move().segment(), decision.target(), nowMillis);
    if (state.isOwn(decision.move())
        && (decision.wanted() == null || decision.is(MoveKind.BALANCE))) {
      state.history.refund(decision.bytes());
      stall.failed();
    }
  }

  private void start(MovePlan plan, long nowNanos, long nowMillis) {
    load.started(plan.load(), nowMillis);
    if (plan.movesLoad()) {
      stall.attempted(nowNanos);
    }
    for (Candidate candidate : plan.ranked()) {
      state.pending.put(candidate.decision());
      state.history.set(candidate.charge(state.history.past()));
      if (!candidate.decision().is(MoveKind.SPREAD)) {
        Explanation<NodeId> score = candidate.score();
        state.log.add(
            new DecisionLog.Entry(
                nowMillis,
                candidate.segment(),
                candidate.decision().text(),
                score == null ? "" : Terms.of(score),
                candidate.reason()));
      }
    }
    spreading.started(plan.ranked(), nowMillis);
    capacity.started(plan.ranked(), nowNanos);
  }
}
