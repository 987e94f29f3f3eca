package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Verdict;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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
  MovePlan decide(ProjectedCluster cluster) {
    spreading.observe(cluster, load.observeRisk(cluster));
    capacity.observe(cluster);
    resize.observe(cluster.ownCapacity().cpu(), cluster.reported.nowNanos);
    reliefs.observe(cluster);
    saturation.observe(cluster);
    surge.observe(cluster);
    MovePlan plan = plan(cluster);
    start(plan, cluster.reported.nowNanos, cluster.reported.nowMillis);
    reliefs.started(plan.ranked(), cluster);
    return plan;
  }

  /** Changes nothing. */
  MovePlan plan(ProjectedCluster cluster) {
    long nowNanos = cluster.reported.nowNanos;
    MovePlan plan = new MovePlan(cluster);
    plan.offer(spreading.zoneCandidates());
    plan.offer(capacity.candidates());

    Hold resized = resize.hold(cluster.reported);
    List<Integer> saturated = saturation.saturatedLoops(cluster);
    if (saturated.isEmpty()) {
      plan.offer(Ruling.without(LoadRule.SATURATION, null));
    }
    for (int loop : saturated) {
      ask(plan, allowed -> saturation.choose(allowed, loop, resized));
    }

    Hold stale = Hold.first(resized, saturation.whileNew(nowNanos));
    Hold filled = spreading.whileBeingFilled(nowNanos);
    Hold roles = reliefs.whileRolesPass();
    Hold settling = reliefs.afterLoadMoved(Reliefs.SETTLING, cluster);
    Hold patience = Hold.first(stale, filled, stall.untilLastResort(nowNanos));
    ask(plan, allowed -> surge.choose(allowed, after(plan, stale)));
    ask(plan, allowed -> load.relieve(allowed, after(plan, stale, roles, settling), filled));
    ask(plan, allowed -> LastResort.choose(state, allowed, after(plan, patience)));
    plan.offer(spreading.fillCandidates());

    Hold filling = spreading.whileFillEvensOut(nowNanos);
    Hold relieved = reliefs.afterAnyRelief(cluster.reported.nowMillis);
    ask(plan, allowed -> load.shed(allowed, after(plan, stale, filled, filling, roles, relieved)));
    return plan;
  }

  /** Only the first rule for load that finds moves makes any. */
  private static @Nullable Hold after(MovePlan plan, @Nullable Hold... waits) {
    return Hold.first(plan.ifLoadMoves(), Hold.first(waits));
  }

  private void ask(MovePlan plan, Function<MoveConstraints, Ruling> rule) {
    Ruling ruling = rule.apply(constraints(plan.cluster()));
    plan.offer(withEndOfHold(ruling, plan.cluster().reported.nowMillis));
  }

  /** The searches know that a cooldown or the move budget holds, but not until when. */
  private Ruling withEndOfHold(Ruling ruling, long nowMillis) {
    Hold hold = ruling.hold();
    if (hold != null && hold.cause() == Standstill.CHURN_SPENT) {
      return ruling.with(hold.lasting(state.history.windowLeftMillis(nowMillis)));
    }
    if (hold != null && hold.cause() == Verdict.SEGMENT_FROZEN) {
      Priority priority = ruling.rule().priority;
      return ruling.with(
          hold.lasting(state.memory.cooldownLeftMillis(hold.segment(), priority, nowMillis)));
    }
    return ruling;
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

  private MoveConstraints constraints(ProjectedCluster cluster) {
    return new MoveConstraints(
        cluster, state.memory, capacity, spreading, surge.isBeginning(), /* relieves= */ true);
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
