package io.starling.node.control.balance;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.NegligibleLoads;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.OverloadRule;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.ShedRule;
import io.starling.forecast.shed.Trigger;
import io.starling.forecast.shed.View;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.node.control.outlook.OutlookTracker;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the moves for load. {@link OverloadRule} relieves this node. {@link ShedRule} evens out
 * the present load, as far as that adds no risk of overload.
 */
final class LoadDecisions {
  /** While backed off, a node sheds only if it is this many standard errors above the mean. */
  private static final double SIGNIFICANT = 1.5;

  /** An imbalance must have lasted this many times as long as the copy that would even it out. */
  private static final double COPY_WAIT = 20;

  /** Otherwise one stalled copy would prevent the next, which could correct the measured rate. */
  private static final double COPY_WAIT_SECONDS_MAX = 4 * 3_600;

  /** On a node that has had short bursts, a risk must last this long. */
  static final Duration BURST = Duration.ofSeconds(30);

  private static final double FALLEN = 0.6;

  private final BalancerState state;
  private final OutlookTracker own;
  private final SurgeRelief surge;
  private final BackOff backOff;
  private final Relapses relapses;
  private long safeAtMillis = -BURST.toMillis();

  /** By segment, the rate whose present load caused its move. */
  private final TreeMap<Integer, Resource> causes = new TreeMap<>();

  LoadDecisions(BalancerState state, SurgeRelief surge) {
    this.surge = surge;
    this.state = state;
    this.own = state.outlook;
    this.relapses = new Relapses(state.policy.patience());
    this.backOff = new BackOff(state.self, state.policy.band(), own, state.log);
  }

  void observe(BalancerInput around, long nowNanos, long nowMillis) {
    if (around.report(state.self).filter(report -> report.leave().isLeaving()).isPresent()) {
      own.setHasShed(false);
    }
    backOff.observe(around.statuses(), around::load, nowNanos, nowMillis);
  }

  /** Returns whether this node is at risk of overload, and remembers when it last was not. */
  boolean observeRisk(ProjectedCluster cluster) {
    for (OverloadRisk risk : risks(cluster)) {
      if (risk.triggers(state.policy.confidence())) {
        return true;
      }
    }
    if (own.isBursty()) {
      safeAtMillis = cluster.reported.nowMillis;
    }
    return false;
  }

  /**
   * The moves that lower this node's risk of overload. A surge is left to {@link SurgeRelief}.
   *
   * @param outer what the planner holds this rule back for, if anything
   * @param ofCpu the same, if the nearest risk is one of the CPU
   */
  Ruling relieve(MoveConstraints allowed, @Nullable Hold outer, @Nullable Hold ofCpu) {
    ProjectedCluster cluster = allowed.cluster();
    OverloadRule<NodeId> rule = overloadRule(cluster).within(allowed);
    return relieve(cluster, rule, outer, ofCpu)
        .judgedBy(segment -> rule.explain(cluster.overloadView(), cluster, segment));
  }

  private Ruling relieve(
      ProjectedCluster cluster,
      OverloadRule<NodeId> rule,
      @Nullable Hold outer,
      @Nullable Hold ofCpu) {
    List<OverloadRisk> risks = rule.risks(cluster.ownCapacity(), cluster.ofNode(state.self));
    if (risks.stream().noneMatch(risk -> risk.triggers(state.policy.confidence()))) {
      return Ruling.without(LoadRule.OVERLOAD, holdWithoutRisk(cluster));
    }
    long calmMillis = Math.abs(cluster.reported.nowMillis - safeAtMillis);
    Hold burst = Obstacle.BURST.lasting(MILLISECONDS.toNanos(BURST.toMillis() - calmMillis));
    OverloadRisk risk = nearest(cluster, risks, burst == null ? 0 : 1);
    Hold hold =
        Hold.first(
            outer,
            // An announced event is no burst, and would begin during the wait.
            own.beginsEventWithin(BURST) && risk != null ? null : burst,
            Obstacle.LOAD_FELL.when(hasJustFallen(cluster)),
            risk == null ? Hold.of(Standstill.BACKED_OFF) : null,
            risk != null && risk.resource() == Resource.CPU ? ofCpu : null);
    return hold != null || risk == null
        ? Ruling.without(LoadRule.OVERLOAD, hold)
        : Ruling.ofRisk(
            LoadRule.OVERLOAD, rule.decide(cluster.overloadView(), cluster), state.self, risk);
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
        Hold.of(own.isBackedOff() ? Standstill.BACKED_OFF : Standstill.NOT_YET_CERTAIN));
  }

  private OverloadRule<NodeId> overloadRule(ProjectedCluster cluster) {
    // A forecast of noise would only cause copies. A surge in it is still spread.
    boolean noise = own.isBackedOff() && !own.beginsEventWithin(Duration.ofDays(1));
    return noise || surge.ownsForecast(cluster)
        ? state.rule.presentOverload()
        : state.rule.overload();
  }

  /**
   * The moves that even out the load.
   *
   * @param outer what the planner holds this rule back for, if anything
   */
  Ruling shed(MoveConstraints allowed, @Nullable Hold outer) {
    ProjectedCluster cluster = allowed.cluster();
    ShedRule<NodeId> rule = state.rule.shed().within(allowed.forBalance());
    return (outer == null ? shed(cluster, rule) : Ruling.without(LoadRule.SHED, outer))
        .judgedBy(segment -> rule.explain(cluster.view(), segment));
  }

  private Ruling shed(ProjectedCluster cluster, ShedRule<NodeId> rule) {
    View<NodeId> view = cluster.view();
    Decision<NodeId> even = rule.decide(view);
    if (even.moves().isEmpty()) {
      return Ruling.of(LoadRule.SHED, even, Reason.NONE, Resource.PRESENCE);
    }
    Trigger trigger = Trigger.of(state.policy, view, even);
    Decision<NodeId> kept = review(cluster, even, trigger);
    Reason reason = kept.moves().isEmpty() ? Reason.NONE : Reason.of(state.self, trigger);
    return Ruling.of(LoadRule.SHED, kept, reason, trigger.resource());
  }

  /** Keeps those moves of the shed rule that are likely to pay. */
  private Decision<NodeId> review(
      ProjectedCluster cluster, Decision<NodeId> even, Trigger trigger) {
    boolean rate = Resource.RATES.contains(trigger.resource());
    if (trigger.cause() == Trigger.Cause.SEGMENT_THRESHOLD
        || (trigger.cause() == Trigger.Cause.NODE_THRESHOLD && !rate)) {
      return even;
    }
    if (!isSignificant(cluster, trigger.resource(), 0)) {
      return none(even.over(), Standstill.BACKED_OFF);
    }
    View<NodeId> view = cluster.view();
    double lasted = Math.max(0, (double) view.nowMillis() - view.past().overSinceMillis()) / 1000;

    // The shed rule does not wait if a node is far above the mean, but a burst can put it there.
    if (rate && own.isBursty() && lasted < (double) state.policy.patience().toSeconds()) {
      return none(even.over(), Standstill.NOT_YET_CERTAIN);
    }
    boolean overloaded = state.needsRelief(cluster.report(state.self));
    List<Explanation<NodeId>> due =
        even.explanations().stream()
            .filter(each -> lasted + 1 >= waitSeconds(cluster, each.move()))
            .filter(each -> !(rate && overloaded && isNegligible(cluster, each.move(), trigger)))
            .toList();
    boolean futile = rate && lasted < relapses.waitSeconds(view.nowMillis());
    Decision<NodeId> proposed =
        new Decision<>(
            even.over(),
            /* early= */ false,
            Standstill.NOT_YET_CERTAIN,
            due.stream().map(Explanation::move).toList(),
            due);
    return state.rule.overload().review(view, cluster, proposed, futile);
  }

  private static boolean isNegligible(
      ProjectedCluster cluster, Move<NodeId> move, Trigger trigger) {
    View<NodeId> view = cluster.view();
    double total = trigger.utilisation() * cluster.ownCapacity().get(trigger.resource());
    TreeMap<Integer, Double> shares = new TreeMap<>();
    for (SegmentView<NodeId> segment : view.segments()) {
      if (move instanceof MoveCopy || segment.primary().equals(view.self())) {
        shares.put(segment.segment(), move.load(segment).get(trigger.resource()) / total);
      }
    }
    return NegligibleLoads.among(shares).contains(move.segment());
  }

  private double waitSeconds(ProjectedCluster cluster, Move<NodeId> move) {
    double bytes =
        move instanceof MoveCopy ? (double) cluster.segmentLoad(move.segment()).bytes() : 0;
    return Math.min(
        COPY_WAIT_SECONDS_MAX, COPY_WAIT * state.rule.overload().transferSeconds(bytes));
  }

  static Decision<NodeId> none(boolean over, Standstill why) {
    return new Decision<>(over, /* early= */ false, why, List.of(), List.of());
  }

  /** Takes note of the last ruling with a decision, whose moves start now. */
  void started(Ruling choice, long nowMillis) {
    Decision<NodeId> decision = choice.decision();
    if (decision == null) {
      return;
    }
    if (choice.rule() == LoadRule.SHED || decision.over()) {
      state.history.observe(decision.over(), nowMillis);
    }
    if (decision.early() && !decision.moves().isEmpty()) {
      state.log.note(-1, "moves segments ahead of forecast load", nowMillis);
    }
    boolean evensOut = choice.reason().kind() == Reason.Kind.BALANCE;
    for (Move<NodeId> move : decision.moves()) {
      causes.remove(move.segment());
      if (Resource.RATES.contains(choice.resource())) {
        own.setHasShed(true);
        if (evensOut) {
          relapses.attempted(state.history.past().overSinceMillis(), nowMillis);
        }
        if (!decision.early() && choice.rule().priority != Priority.SATURATION) {
          causes.put(move.segment(), choice.resource());
        }
      } else if (evensOut && move instanceof MoveCopy) {
        // Filling computes fair shares in another way, and would bring the copy back.
        own.setHasShed(true);
      }
    }
  }

  /** After a failover, this node needs its share of the roles back. */
  void adopted(Configuration former, Configuration now) {
    if (former.primary().equals(state.self)
        && !now.primary().equals(state.self)
        && !state.pending.concern(now.segment())) {
      own.setHasShed(false);
    }
  }

  void completed(PendingDecision decision, long nowNanos) {
    Resource cause = causes.remove(decision.move().segment());
    if (cause != null) {
      backOff.moved(
          decision.target(),
          cause,
          state.loadOf(decision.move()).mean(0, Resource.RATES.indexOf(cause)),
          nowNanos);
    }
  }

  /** This node's risk now and at each horizon. */
  List<OverloadRisk> risks(ProjectedCluster cluster) {
    return state.rule.overload().risks(cluster.ownCapacity(), cluster.ofNode(state.self));
  }

  /** The nearest risk that calls for moves, from a moment on. */
  private @Nullable OverloadRisk nearest(
      ProjectedCluster cluster, List<OverloadRisk> risks, int first) {
    for (int moment = first; moment < risks.size(); moment++) {
      OverloadRisk risk = risks.get(moment);
      if (risk.triggers(state.policy.confidence())
          && isSignificant(cluster, risk.resource(), moment)) {
        return risk;
      }
    }
    return null;
  }

  /** Levels lag behind a drop for some seconds, in which the peers' reports may already show it. */
  private boolean hasJustFallen(ProjectedCluster cluster) {
    List<LoopLoad> loops = cluster.report(state.self).loops();
    double latest = loops.stream().mapToDouble(loop -> loop.latest().busy()).sum();
    return latest > 0 && latest < FALLEN * loops.stream().mapToDouble(LoopLoad::busy).sum();
  }

  private boolean isSignificant(ProjectedCluster cluster, Resource resource, int moment) {
    int rate = Resource.RATES.indexOf(resource);
    if (!own.isBackedOff() || rate < 0) {
      return true;
    }
    double load = 0;
    double capacity = 0;
    for (NodeView<NodeId> node : cluster.view().nodes()) {
      if (node.accepts()) {
        load += cluster.ofNode(node.id()).mean(moment, rate);
        capacity += node.capacity().get(resource);
      }
    }
    double fair = load * cluster.ownCapacity().get(resource) / capacity;
    return cluster.ofNode(state.self).mean(moment, rate) - fair
        > SIGNIFICANT * own.standardError(rate);
  }
}
