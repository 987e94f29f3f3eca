package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Goal;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.MoveSearch;
import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.OverloadRule;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.Trigger;
import io.starling.forecast.shed.Urgency;
import io.starling.forecast.shed.View;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.LoadReport;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rule for load. At each {@link Urgency} it looks for a cause in the estimate, asks {@link
 * Waits} whether it may act, and gives a {@link Goal} to the one {@link MoveSearch}.
 */
final class LoadRule {
  /** The target of a surge must end below this share of the source's load: forecasts are rough. */
  private static final double SURGE_TARGET_MAX = 0.9;

  private final BalancerState state;
  private final SpreadDecisions spreading;
  private final CapacityDecisions capacity;
  private final Reliefs reliefs;
  private final Surge surge;
  private final Waits waits;

  LoadRule(
      BalancerState state, Reliefs reliefs, SpreadDecisions spreading, CapacityDecisions capacity) {
    this.state = state;
    this.spreading = spreading;
    this.capacity = capacity;
    this.reliefs = reliefs;
    this.surge = new Surge(state);
    this.waits = new Waits(state, reliefs, spreading, surge);
  }

  void observe(ProjectedCluster cluster) {
    reliefs.observe(cluster);
    surge.observe(cluster);
    waits.observe(cluster);
  }

  /** Offers the moves of one urgency to a plan. Only the most urgent one that finds any moves. */
  void decide(Urgency urgency, MovePlan plan) {
    Hold outranked = plan.ifLoadMoves();
    LoadReport own = plan.cluster().report(state.self);
    List<Integer> saturated = urgency == Urgency.SATURATION ? state.saturatedLoops(own) : List.of();
    if (!saturated.isEmpty()) {
      saturated.forEach(loop -> plan.offer(saturation(plan.cluster(), loop)));
      return;
    }
    plan.offer(
        switch (urgency) {
          case SATURATION -> Ruling.without(urgency, null);
          case SURGE -> firstOf(urgency, surges(plan.cluster(), outranked));
          case OVERLOAD -> firstOf(urgency, overloads(plan.cluster(), outranked));
          case SHED -> shed(plan.cluster(), outranked);
        });
  }

  /** The ruling of the first cause that has moves, or else of the first that is held. */
  private static Ruling firstOf(Urgency urgency, List<Supplier<Ruling>> causes) {
    Ruling first = Ruling.without(urgency, null);
    for (Supplier<Ruling> cause : causes) {
      Ruling ruling = cause.get();
      if (!ruling.chosen().isEmpty()) {
        return ruling;
      }
      first = first.hasCause() ? first : ruling;
    }
    return first;
  }

  private Ruling saturation(ProjectedCluster cluster, int number) {
    Urgency urgency = Urgency.SATURATION;
    Hold wait = waits.of(urgency, cluster);
    if (wait != null) {
      return Ruling.without(urgency, wait);
    }
    MoveConstraints allowed = constraints(cluster, urgency, waits.hasSaturationLasted());
    LoopEstimate loop = new LoopEstimate(state, allowed, number);
    Hold ofCopies = waits.ofCopiesUnderSaturation(loop.needsCopies(), cluster);
    Ruling ruling =
        Ruling.of(
            urgency,
            Obstacle.UNMOVABLE.when(loop.isEmpty()),
            ofCopies,
            () -> search(loop.view(), allowed, loop.goal().withCopies(ofCopies == null)),
            Reason.ofSaturation(state.self, loop.numberIfSeparate()),
            Resource.CPU);
    List<Move<NodeId>> moves = ruling.chosen().stream().map(Explanation::move).toList();
    boolean doubtful =
        !loop.isConcentrated() || (!moves.isEmpty() && Reliefs.isSmallStep(moves, cluster));
    Hold first = doubtful && ruling.decision() != null ? waits.ofFirstMeasure() : null;
    return first == null ? ruling : Ruling.without(urgency, first);
  }

  private List<Supplier<Ruling>> surges(ProjectedCluster cluster, @Nullable Hold outranked) {
    List<Supplier<Ruling>> causes = new ArrayList<>();
    surge.moments(cluster).forEach(moment -> causes.add(() -> surge(cluster, moment, outranked)));
    return causes;
  }

  private Ruling surge(ProjectedCluster cluster, int moment, @Nullable Hold outranked) {
    Urgency urgency = Urgency.SURGE;
    double own = surge.utilisation(cluster, moment);
    Duration horizon = state.horizons.get(moment - 1);
    Reason reason =
        cluster.risks().stream()
            .filter(risk -> risk.resource() == Resource.CPU && risk.horizon().equals(horizon))
            .map(risk -> Reason.of(state.self, risk))
            .findFirst()
            .orElse(Reason.ofSurge(state.self, own, horizon));
    Hold ofCopies =
        Hold.first(
            Obstacle.COPIES_NOT_DUE.when(!surge.areCopiesDue(cluster, moment)),
            waits.ofCopies(cluster));
    Goal<NodeId> goal =
        new Goal<>(
            urgency,
            Resource.CPU,
            moment,
            0,
            0,
            _ -> SURGE_TARGET_MAX * own,
            surge.rivals(cluster, moment));
    MoveConstraints allowed = constraints(cluster, urgency, /* lasting= */ false);
    return Ruling.of(
        urgency,
        Hold.first(outranked, waits.of(urgency, cluster)),
        ofCopies,
        () -> search(surge.view(cluster, moment), allowed, goal.withCopies(ofCopies == null)),
        reason,
        Resource.CPU);
  }

  /** The node's present risks, its loops over the threshold, and then its forecast risks. */
  private List<Supplier<Ruling>> overloads(ProjectedCluster cluster, @Nullable Hold outranked) {
    List<Supplier<Ruling>> causes = new ArrayList<>();
    List<Supplier<Ruling>> ahead = new ArrayList<>();
    for (OverloadRisk risk : cluster.risks()) {
      if (risk.horizon().isZero()) {
        causes.add(() -> overload(cluster, risk, outranked));
      } else if (isWorthPreparing(cluster, risk)) {
        ahead.add(() -> overload(cluster, risk, outranked));
      }
    }
    for (int loop : state.overloadedLoops(cluster.report(state.self))) {
      causes.add(() -> fullLoop(cluster, loop, outranked));
    }
    causes.add(() -> Ruling.without(Urgency.OVERLOAD, holdWithoutRisk(cluster)));
    causes.addAll(ahead);
    return causes;
  }

  /**
   * Moves for a sure forecast wait until a copy of the largest segment would have to start, and
   * others for the nearest horizon. A surge beyond the capacity is only spread: its size is too
   * uncertain to make room for it.
   */
  private boolean isWorthPreparing(ProjectedCluster cluster, OverloadRisk risk) {
    if (surge.isExpected() && risk.resource() == Resource.CPU && risk.utilisation() > 1) {
      return false;
    }
    long bytes =
        cluster.input().own().segments().stream().mapToLong(SegmentLoad::bytes).max().orElse(0);
    int lead =
        isSure(risk) ? state.lead(cluster.queuedBytes() + (double) bytes, cluster.input()) : 1;
    return state.horizons.indexOf(risk.horizon()) < lead;
  }

  /** Whether a load is over the threshold, and a forecast by more than its standard deviation. */
  private static boolean isSure(OverloadRisk risk) {
    return risk.utilisation() > risk.threshold() + (risk.horizon().isZero() ? 0 : risk.deviation());
  }

  private Ruling overload(ProjectedCluster cluster, OverloadRisk risk, @Nullable Hold outranked) {
    Urgency urgency = Urgency.OVERLOAD;
    boolean present = risk.horizon().isZero();
    boolean lasting = present && waits.hasOverloadLasted();
    Hold ofCopies =
        Hold.first(
            Obstacle.COPIES_NOT_DUE.when(!lasting && !isSure(risk)),
            waits.whileForecastToPass(risk, cluster),
            waits.ofCopies(cluster));
    OverloadRule<NodeId> rule =
        state.rule.overload().within(constraints(cluster, urgency, lasting));
    Ruling ruling =
        Ruling.of(
            urgency,
            Hold.first(outranked, waits.of(risk, cluster)),
            ofCopies,
            () -> rule.search(cluster.estimate(urgency), cluster, risk, ofCopies == null),
            Reason.of(state.self, risk),
            risk.resource());
    return present && !ruling.hasCause() ? ruling.with(Obstacle.EVEN.hold()) : ruling;
  }

  private Ruling fullLoop(ProjectedCluster cluster, int number, @Nullable Hold outranked) {
    Urgency urgency = Urgency.OVERLOAD;
    MoveConstraints allowed = constraints(cluster, urgency, waits.hasOverloadLasted());
    LoopEstimate loop = new LoopEstimate(state, allowed, number);
    Hold ofCopies = waits.ofCopies(cluster);
    Hold hold =
        Hold.first(
            outranked,
            waits.ofLoop(cluster),
            Obstacle.UNMOVABLE.when(loop.isUnmovable()),
            Obstacle.MOVES_PENDING.when(loop.utilisation() <= state.policy.nodeThreshold()));
    Ruling ruling =
        Ruling.of(
            urgency,
            hold,
            ofCopies,
            () -> search(loop.view(), allowed, loop.goal().withCopies(ofCopies == null)),
            Reason.ofLoop(state.self, number, loop.utilisation(), state.policy.nodeThreshold()),
            Resource.CPU);
    return ruling.chosen().isEmpty()
        ? ruling.with(
            Objects.requireNonNullElse(ruling.hold(), Obstacle.EVEN.hold()).onLoop(number))
        : ruling;
  }

  /** Why the estimate shows no risk although the node measures an overload, if it does. */
  private @Nullable Hold holdWithoutRisk(ProjectedCluster cluster) {
    LoadReport report = cluster.report(state.self);
    if (!state.isOverloaded(report)) {
      return null;
    }
    return Hold.first(
        cluster.input().stays(state.self) ? null : Hold.of(Standstill.SELF_LEAVING),
        Obstacle.UNMOVABLE.when(
            state.utilisation(report.movable(), report.capacity()) <= state.policy.nodeThreshold()),
        Obstacle.MOVES_PENDING.when(!cluster.moves().isEmpty()),
        Hold.of(Standstill.NOT_YET_CERTAIN));
  }

  private Ruling shed(ProjectedCluster cluster, @Nullable Hold outranked) {
    Urgency urgency = Urgency.SHED;
    Hold ofCopies = waits.ofCopies(cluster);
    Goal<NodeId> goal = Goal.<NodeId>balance(0).withCopies(ofCopies == null);
    Ruling ruling =
        Ruling.of(
            urgency,
            Hold.first(outranked, waits.of(urgency, cluster)),
            ofCopies,
            () ->
                search(
                    cluster.estimate(urgency),
                    constraints(cluster, urgency, /* lasting= */ false),
                    goal),
            Reason.NONE,
            Resource.PRESENCE);
    Decision<NodeId> even = ruling.decision();
    if (even == null || even.moves().isEmpty()) {
      return ruling;
    }
    Trigger trigger = Trigger.of(state.policy, cluster.view(), even);
    Hold hold = waits.ofImbalance(trigger, cluster);
    List<Explanation<NodeId>> due =
        even.explanations().stream()
            .filter(each -> hold == null && waits.isDue(each.move(), trigger, cluster))
            .toList();
    Decision<NodeId> kept = even.keeping(due);
    return ruling
        .with(kept, Hold.first(hold, Hold.of(kept)))
        .because(Reason.of(state.self, trigger), trigger.resource());
  }

  private MoveSearch<NodeId> search(View<NodeId> view, MoveConstraints allowed, Goal<NodeId> goal) {
    return new MoveSearch<>(state.rule.policy(), NodeId::low, view, allowed, goal);
  }

  private MoveConstraints constraints(ProjectedCluster cluster, Urgency urgency, boolean lasting) {
    return new MoveConstraints(cluster, state, capacity, spreading, urgency, lasting);
  }

  /** Takes note of the last ruling with a decision, whose moves start now. */
  void started(Ruling choice, long nowMillis) {
    Decision<NodeId> decision = choice.decision();
    if (decision == null) {
      return;
    }
    if (choice.urgency() == Urgency.SHED || decision.over()) {
      state.history.observe(decision.over(), nowMillis);
    }
    if (decision.moves().isEmpty()) {
      return;
    }
    if (decision.early()) {
      state.log.note(-1, "moves segments ahead of forecast load", nowMillis);
    }
    boolean rate = Resource.RATES.contains(choice.resource());
    boolean evensOut = choice.reason().kind() == Reason.Kind.BALANCE;
    if (rate && evensOut) {
      waits.evenedOut(nowMillis);
    }
    // Filling computes fair shares in another way, and would bring a copy back.
    if (rate || (evensOut && decision.moves().getFirst() instanceof MoveCopy)) {
      state.outlook.setHasShed(true);
    }
  }

  /** After a failover, this node needs its share of the roles back. */
  void adopted(Configuration former, Configuration now) {
    if (former.primary().equals(state.self)
        && !now.primary().equals(state.self)
        && !state.pending.concern(now.segment())) {
      state.outlook.setHasShed(false);
    }
  }
}
