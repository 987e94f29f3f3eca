package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Outlook;
import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.OverloadRule;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.SegmentView;
import io.starling.gossip.status.LatestLoad;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.PaceReport;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shares a surge evenly with other nodes before it comes. A surge is a forecast jump of this node's
 * CPU load that risks overload, whether it was announced or learned. Its size is too uncertain to
 * shed only down to the threshold, so it remains a surge until the jump has left the forecast.
 *
 * <p>The same surge may be in the forecasts of all nodes, but their reports arrive later. So it
 * must have been steady for as long as gossip takes.
 */
final class SurgeRelief {
  /** As a share of the node's capacity, and of the present load of a segment that is part of it. */
  private static final double RISE_MIN = 0.25;

  /** A target must end below this share of the source's load, since forecasts are rough. */
  private static final double TARGET_MAX = 0.7;

  /** The same for a single move, which ends the sharing where a whole step would overshoot. */
  private static final double LAST_TARGET_MAX = 0.9;

  /**
   * A rise may cost this many times its forecast. Its price is learned mostly from the highest
   * loads, whose requests come in the largest batches.
   */
  private static final double PRICE_MARGIN = 1.25;

  /** Of a node's forecast. A surge of smaller segments, or of backups, needs the overload rule. */
  private static final double PART_MIN = 0.05;

  /** The busy share of a loop that has room. */
  private static final double CALM = 0.6;

  /**
   * After another node has become saturated, its relief and the compiling for it take this long.
   */
  private static final Duration RELIEF_TIME = Duration.ofSeconds(30);

  /** A forecast that changes by less is steady. */
  private static final double STEADY = 0.15;

  /** After this many times the lag of gossip, the peers' reports show even a wavering surge. */
  private static final int LAGS_MAX = 4;

  /** For this long after a relief, the levels in the nodes' forecasts are those from before it. */
  private static final Duration LEVEL_LAG = Duration.ofSeconds(8);

  /** For this long after a rise has begun, its commands are priced by the calm before it. */
  private static final Duration PRICE_LAG = Duration.ofSeconds(30);

  /** A small copy, its handover and the compiling that they cause take up to this long. */
  private static final Duration COPY_TIME = Duration.ofSeconds(20);

  /**
   * Copies get this many times their measured duration, since a target takes its sources in turn.
   */
  private static final double LEAD_MARGIN = 2;

  private final BalancerState state;
  private final Reliefs reliefs;
  private boolean expected;
  private boolean needsCopies;
  private boolean leadsLargePart;
  private boolean risksOtherResource;
  private long waitingSinceNanos;
  private long steadySinceNanos;
  private double steadyUtilisation;
  private long saturatedNodes;
  private @Nullable Long saturationNanos;

  SurgeRelief(BalancerState state, Reliefs reliefs) {
    this.reliefs = reliefs;
    this.state = state;
  }

  void observe(ProjectedCluster cluster) {
    long nowNanos = cluster.reported.nowNanos;
    List<OverloadRisk> risks = risks(cluster);
    double highest = 0;
    boolean overloads = false;
    leadsLargePart = false;
    risksOtherResource = false;
    for (int moment = 1; moment < risks.size(); moment++) {
      OverloadRisk risk = risks.get(moment);
      risksOtherResource |=
          risk.resource() != Resource.CPU && risk.triggers(state.policy.confidence());
      if (isSurge(cluster, risks, moment)) {
        highest = Math.max(highest, utilisation(cluster, moment));
        overloads |= mayOverload(cluster, moment);
        leadsLargePart |= leadsLargePart(cluster, moment);
      }
    }
    needsCopies = overloads || (needsCopies && highest > 0);
    // After an overload, the level that events multiply takes some seconds to fall.
    boolean waits = expected && !state.needsRelief(cluster.report(state.self));
    waitingSinceNanos = waits ? waitingSinceNanos : nowNanos;
    expected = highest > 0;
    long saturated =
        cluster.input().statuses().stream()
            .filter(each -> each.report().load().isSaturated())
            .count();
    saturationNanos = saturated > saturatedNodes ? Long.valueOf(nowNanos) : saturationNanos;
    saturatedNodes = saturated;
    if (Math.abs(highest - steadyUtilisation) > STEADY * steadyUtilisation) {
      steadyUtilisation = highest;
      steadySinceNanos = nowNanos;
    }
  }

  private List<OverloadRisk> risks(ProjectedCluster cluster) {
    return state.rule.overload().risks(cluster.ownCapacity(), cluster.ofNode(state.self));
  }

  private boolean isSurge(ProjectedCluster cluster, List<OverloadRisk> risks, int moment) {
    return rise(cluster, moment) >= RISE_MIN
        && (expected || mayOverload(cluster, moment) || triggers(risks.get(moment)));
  }

  private boolean triggers(OverloadRisk risk) {
    return risk.resource() == Resource.CPU && risk.triggers(state.policy.confidence());
  }

  private boolean mayOverload(ProjectedCluster cluster, int moment) {
    return utilisation(cluster, moment) + (PRICE_MARGIN - 1) * rise(cluster, moment)
        > state.policy.nodeThreshold();
  }

  private double utilisation(ProjectedCluster cluster, int moment) {
    double capacity = cluster.ownCapacity().cpu();
    return capacity > 0 && state.policy.balanceOn().counts(Resource.CPU)
        ? cluster.ofNode(state.self).mean(moment, 0) / capacity
        : 0;
  }

  private double rise(ProjectedCluster cluster, int moment) {
    double reported = cluster.report(state.self).movable().cpu();
    return utilisation(cluster, moment)
        - Math.max(utilisation(cluster, 0), reported / cluster.ownCapacity().cpu());
  }

  /**
   * Whether the overload rule should leave the forecast alone. It would anticipate the even spread,
   * trade present load for an excess that no placement avoids, or act on prices that are falling.
   * And it compares the nodes each at its own prices, which would undo a finished spread.
   */
  boolean ownsForecast(ProjectedCluster cluster) {
    return (expected
            && !risksOtherResource
            && (leadsLargePart || steadyUtilisation > 1 || !isSteady(cluster)))
        || state.outlook.hasRiseBegunWithin(PRICE_LAG);
  }

  private boolean leadsLargePart(ProjectedCluster cluster, int moment) {
    double cores = PART_MIN * cluster.ofNode(state.self).mean(moment, 0);
    return cluster.input().own().segments().stream()
        .filter(SegmentLoad::primary)
        .map(SegmentLoad::segment)
        .anyMatch(segment ->
            rises(segment, moment)
                && state.outlook.of(segment, /* asBackup= */ false).mean(moment, 0) >= cores);
  }

  /**
   * Whether a surge is about to begin, or just has. A copy would then add to its load, which is
   * worth it only once requests wait.
   */
  boolean isBeginning() {
    return (expected && state.outlook.beginsEventWithin(COPY_TIME))
        || state.outlook.hasRiseBegunWithin(PRICE_LAG);
  }

  private boolean isSteady(ProjectedCluster cluster) {
    return unsteadyForNanos(cluster) <= 0;
  }

  private long unsteadyForNanos(ProjectedCluster cluster) {
    long nowNanos = cluster.reported.nowNanos;
    long lagNanos = cluster.reported.gossipNanos();
    return Math.min(
        lagNanos - (nowNanos - steadySinceNanos),
        LAGS_MAX * lagNanos - (nowNanos - waitingSinceNanos));
  }

  /** A present overload goes first. A move would add to it, as to a surge that has just begun. */
  private @Nullable Hold hold(ProjectedCluster cluster) {
    return Hold.first(
        Obstacle.OVERLOAD_FIRST.when(state.needsRelief(cluster.report(state.self))),
        Obstacle.RISE_BEGUN.when(state.outlook.hasRiseBegunWithin(PRICE_LAG)),
        reliefs.afterLoadMoved(LEVEL_LAG, cluster),
        Obstacle.FORECAST_UNSTEADY.lasting(unsteadyForNanos(cluster)));
  }

  /**
   * The moves for the nearest surge that has any.
   *
   * @param outer what the planner holds this rule back for, if anything
   */
  Ruling choose(MoveConstraints allowed, @Nullable Hold outer) {
    ProjectedCluster cluster = allowed.cluster();
    Hold hold = expected ? Hold.first(outer, hold(cluster)) : null;
    Ruling nearest = Ruling.without(LoadRule.SURGE, hold);
    if (!expected || hold != null) {
      return nearest;
    }
    List<OverloadRisk> risks = risks(cluster);
    for (int moment = 1; moment < risks.size(); moment++) {
      if (isSurge(cluster, risks, moment)) {
        Ruling ruling = choose(allowed, moment, risks.get(moment));
        if (!ruling.chosen().isEmpty()) {
          return ruling;
        }
        nearest = nearest.hasCause() ? nearest : ruling;
      }
    }
    return nearest;
  }

  private Ruling choose(MoveConstraints allowed, int moment, OverloadRisk risk) {
    ProjectedCluster cluster = allowed.cluster();
    Hold ofCopies = holdOfCopies(cluster, moment);
    Decision<NodeId> even = share(allowed, moment, /* copies= */ ofCopies == null);
    if (even.moves().isEmpty()) {
      return Ruling.fruitless(LoadRule.SURGE, even, ofCopies);
    }
    Decision<NodeId> early =
        new Decision<>(
            /* over= */ false,
            /* early= */ true,
            even.standstill(),
            even.moves(),
            even.explanations());
    Decision<NodeId> harmless =
        state.rule.overload().review(cluster.overloadView(), cluster, early, /* optional= */ false);
    if (harmless.moves().isEmpty()) {
      return Ruling.without(LoadRule.SURGE, Hold.of(harmless));
    }
    Reason reason =
        triggers(risk)
            ? Reason.of(state.self, risk)
            : Reason.ofSurge(state.self, utilisation(cluster, moment), risk.horizon());
    return Ruling.of(LoadRule.SURGE, harmless, reason, Resource.CPU);
  }

  private @Nullable Hold holdOfCopies(ProjectedCluster cluster, int moment) {
    // A node that has just become saturated is passing load to nodes that a copy would slow.
    long reliefNanos =
        saturationNanos == null
            ? 0
            : RELIEF_TIME.toNanos() - (cluster.reported.nowNanos - saturationNanos);
    return Hold.first(
        Obstacle.COPIES_NOT_DUE.when(
            !needsCopies
                || isBeginning()
                || !beginsBy(cluster, moment, momentOfCopies(cluster, moment))),
        reliefs.afterLoadMoved(Reliefs.SETTLING, cluster),
        Obstacle.COPIES_NOT_DUE.lasting(reliefNanos));
  }

  /** A step of all nodes that expect as much. When none is left, a single move. */
  private Decision<NodeId> share(MoveConstraints allowed, int moment, boolean copies) {
    Decision<NodeId> step = view(allowed, moment, /* single= */ false).decide(copies);
    if (!step.moves().isEmpty() || !allowed.cluster().moves().isEmpty()) {
      return step;
    }
    ReliefView single = view(allowed, moment, /* single= */ true);
    if (isJustOver(utilisation(allowed.cluster(), moment))) {
      return single.decide(copies);
    }
    return copies ? single.decideCopies() : step;
  }

  /** The overload rule leaves such a forecast alone, so even a small gain is worth a role. */
  private boolean isJustOver(double utilisation) {
    return utilisation > state.policy.nodeThreshold() && utilisation <= 1;
  }

  /**
   * The horizon within which a surge must be for its copies to start. They wait until the time for
   * their bytes requires it, since the forecast may change.
   */
  private int momentOfCopies(ProjectedCluster cluster, int moment) {
    double bytes = 0;
    for (SegmentLoad segment : cluster.input().own().segments()) {
      bytes += segment.primary() && rises(segment.segment(), moment) ? (double) segment.bytes() : 0;
    }
    OverloadRule<NodeId> rule = state.rule.overload();
    double measured =
        PaceReport.fillRate(cluster.input().statuses().stream().map(NodeStatus::report).toList());
    double slower = Math.max(1, 1 / measured / rule.transferSeconds(1));
    return Math.max(1, rule.momentOf(LEAD_MARGIN * slower * bytes));
  }

  /** A learned forecast is the mean up to its horizon, and at first shows only part of a surge. */
  private boolean beginsBy(ProjectedCluster cluster, int moment, int horizon) {
    Outlook own = cluster.ofNode(state.self);
    return moment <= horizon
        || own.mean(horizon, 0) - own.mean(0, 0) >= RISE_MIN * cluster.ownCapacity().cpu();
  }

  private boolean rises(int segment, int moment) {
    Outlook load = state.outlook.of(segment, /* asBackup= */ false);
    return load.mean(moment, 0) > (1 + RISE_MIN) * load.mean(0, 0);
  }

  /** Its average stays over the threshold for some seconds after its load has ended. */
  private boolean isStillOverloaded(LoadReport report) {
    return state.needsRelief(report)
        && (report.loops().isEmpty()
            || report.loops().stream()
                .map(LoopLoad::latest)
                .anyMatch(latest -> latest.equals(LatestLoad.NONE) || latest.busy() > CALM));
  }

  /**
   * @param single whether the view is for one move, and not for a step of all nodes that expect as
   *     much
   */
  private ReliefView view(MoveConstraints allowed, int moment, boolean single) {
    ProjectedCluster cluster = allowed.cluster();
    ReliefView view = new ReliefView(state, allowed, /* pressing= */ false);
    double own = utilisation(cluster, moment);
    long rivals =
        view.smoothed().nodes().stream()
            .filter(node ->
                cluster.forecastCores(node.id(), moment)
                    >= (1 - STEADY) * own * node.capacity().cpu())
            .count();
    // Any move takes this node below the first of the two.
    double ownMax = single ? 0.999 * own : 0;
    double peerMax = (single ? LAST_TARGET_MAX : TARGET_MAX) * own;
    if (single && isJustOver(own)) {
      // No other rule acts on such a forecast, so any room below the threshold must do.
      peerMax = Math.max(peerMax, state.policy.nodeThreshold());
    }
    for (NodeView<NodeId> node : view.smoothed().nodes()) {
      boolean busy = isStillOverloaded(cluster.report(node.id()));
      view.add(
          node,
          cluster.forecastCores(node.id(), moment),
          node.capacity().cpu(),
          node.id().equals(state.self) ? ownMax : busy ? 0 : peerMax,
          single ? 1 : rivals);
    }
    for (SegmentView<NodeId> segment : view.smoothed().segments()) {
      Outlook load = state.outlook.of(segment.segment(), /* asBackup= */ false);
      // A backup's part of a surge is for the primary to move.
      if (segment.primary().equals(state.self) && rises(segment.segment(), moment)) {
        view.add(
            segment,
            load.mean(moment, 0),
            state.outlook.of(segment.segment(), /* asBackup= */ true).mean(moment, 0));
      }
    }
    return view;
  }
}
