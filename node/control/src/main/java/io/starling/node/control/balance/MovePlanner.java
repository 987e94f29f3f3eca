package io.starling.node.control.balance;

import io.starling.forecast.shed.Explanation;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * Asks the rules in the order of their {@link Priority}. Each sees the cluster as it will be after
 * the moves ranked above its own, so no rule has to revoke another's choice.
 */
final class MovePlanner {

  final SpreadDecisions spreading;
  final CapacityDecisions capacity;
  final LoadDecisions load;
  final StallMonitor stall;
  final Reliefs reliefs;
  private final SaturationRelief saturation;
  private final SurgeRelief surge;
  private final CapacityDrop resize = new CapacityDrop();
  private final BalancerState state;

  MovePlanner(BalancerState state, SpreadSettings spread) {
    this.state = state;
    this.spreading = new SpreadDecisions(state, spread);
    this.capacity = new CapacityDecisions(state);
    this.reliefs = new Reliefs(state.memory);
    this.surge = new SurgeRelief(state, reliefs);
    this.load = new LoadDecisions(state, surge);
    this.stall = new StallMonitor(state);
    this.saturation = new SaturationRelief(state, reliefs);
  }

  /** Advances the rules, and makes the moves of this second pending. */
  List<Candidate> decide(ProjectedCluster cluster) {
    spreading.observe(cluster, load.observeRisk(cluster));
    capacity.observe(cluster);
    resize.observe(cluster.ownCapacity().cpu(), cluster.reported.nowNanos);
    reliefs.observe(cluster);
    saturation.observe(cluster);
    surge.observe(cluster);
    MovePlan plan = plan(cluster);
    start(plan, cluster.reported.nowNanos, cluster.reported.nowMillis);
    reliefs.started(plan.ranked(), cluster);
    stall.explain(
        () ->
            stall.isWaiting(cluster.reported.nowNanos) && !cluster.report(state.self).isSaturated()
                ? "its load has been erratic, so it waits to see whether the overload lasts"
                : StallReason.of(state, load, constraints(plan.cluster())),
        cluster.reported.nowNanos,
        cluster.reported.nowMillis);
    return plan.ranked();
  }

  /** Changes nothing. */
  MovePlan plan(ProjectedCluster cluster) {
    long nowNanos = cluster.reported.nowNanos;
    MovePlan plan = new MovePlan(cluster);
    plan.offer(spreading.zoneCandidates());
    plan.offer(capacity.candidates());
    if (resize.isRecent(cluster.reported)) {
      plan.offer(spreading.fillCandidates());
      return plan;
    }
    for (int loop : saturation.dueLoops(cluster)) {
      saturation.choose(constraints(plan.cluster()), loop).ifPresent(plan::offer);
    }
    // The other rules go by averages, which do not show a new hot spot yet.
    if (saturation.isNew(nowNanos)) {
      plan.offer(spreading.fillCandidates());
      return plan;
    }
    if (!plan.movesLoad()) {
      surge.choose(constraints(plan.cluster())).ifPresent(plan::offer);
    }
    boolean filled = spreading.isBeingFilled(nowNanos);
    long nowMillis = cluster.reported.nowMillis;
    if (!plan.movesLoad()
        && !reliefs.passesRoles()
        && !reliefs.movedLoadWithin(Reliefs.SETTLING, cluster)) {
      plan.offer(load.relieve(constraints(plan.cluster()), /* cpuWaits= */ filled));
    }
    if (filled) {
      plan.offer(spreading.fillCandidates());
      return plan;
    }
    if (!plan.movesLoad() && stall.needsLastResort(nowNanos)) {
      plan.offer(new LastResort(state, constraints(plan.cluster())).choose());
    }
    if (!plan.movesLoad() && stall.needsLastResort(nowNanos)) {
      LoopRelief.choose(state, constraints(plan.cluster())).ifPresent(plan::offer);
    }
    plan.offer(spreading.fillCandidates());
    if (!plan.movesLoad()
        && !spreading.isFilling(nowNanos)
        && !reliefs.passesRoles()
        && !state.memory.sawReliefWithin(Reliefs.SETTLING, nowMillis)) {
      plan.offer(load.shed(constraints(plan.cluster())));
    }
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

  MoveConstraints constraints(ProjectedCluster cluster) {
    return new MoveConstraints(
        cluster, state.memory, capacity, spreading.near, surge.isBeginning(), /* relieves= */ true);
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
