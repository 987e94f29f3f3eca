package io.starling.node.control.balance;

import io.starling.forecast.capacity.NodeSpace;
import io.starling.forecast.growth.SizeForecast;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Outlook;
import io.starling.forecast.shed.Outlooks;
import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.Past;
import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.Urgency;
import io.starling.forecast.shed.View;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.GrowthReport;
import io.starling.gossip.status.LoadReport;
import io.starling.node.control.balance.UnreportedMoves.Completed;
import io.starling.node.control.capacity.GossipedGrowth;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.outlook.ReportedOutlook;
import io.starling.node.load.LoadView;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as it will be after this node's moves: those that reports do not show yet, those in
 * progress, and those ranked higher in the current plan. Every rule decides from this view.
 *
 * <p>It is valid for one decision. Its parts are computed on first use, since a node in balance
 * needs few of them.
 */
final class ProjectedCluster implements Outlooks<NodeId> {
  /** As a share of the node's CPU: it does not matter where a smaller forecast load is. */
  private static final double JUMP_MIN = 0.02;

  final ReportedCluster reported;

  private final BalancerState state;
  private final SortedMap<Integer, MigrationRequest> structural;
  private final SortedMap<Integer, PendingDecision> moves;
  private final List<Completed> completed;
  private final Past past;
  private final Map<NodeId, NodeSpace> spaces = new LinkedHashMap<>();
  private final Map<Integer, Boolean> repairs = new LinkedHashMap<>();
  private final boolean forecastsSpace;
  private final Map<Urgency, View<NodeId>> estimates = new EnumMap<>(Urgency.class);
  private @Nullable List<NodeView<NodeId>> nodes;
  private @Nullable Outlook ownOutlook;
  private @Nullable List<OverloadRisk> risks;

  /**
   * @param structural the placements that replica counts and departures require
   */
  ProjectedCluster(
      ReportedCluster reported,
      BalancerState state,
      SortedMap<Integer, MigrationRequest> structural) {
    this(reported, state, structural, state.pending.snapshot(), state.history.past());
  }

  private ProjectedCluster(
      ReportedCluster reported,
      BalancerState state,
      SortedMap<Integer, MigrationRequest> structural,
      SortedMap<Integer, PendingDecision> moves,
      Past past) {
    this.reported = reported;
    this.state = state;
    this.structural = structural;
    this.moves = moves;
    this.completed = state.unreported.at(reported.nowNanos);
    this.past = past;
    this.forecastsSpace =
        !state.horizons.isEmpty()
            && !reported.report(state.self).load().growth().equals(GrowthReport.NONE);
  }

  /** The cluster after further moves. */
  ProjectedCluster with(List<Candidate> accepted) {
    if (accepted.isEmpty()) {
      return this;
    }
    SortedMap<Integer, PendingDecision> all = new TreeMap<>(moves);
    Past spent = past;
    for (Candidate candidate : accepted) {
      all.put(candidate.segment(), candidate.decision());
      spent = candidate.charge(spent);
    }
    return new ProjectedCluster(reported, state, structural, all, spent);
  }

  ProjectedLoops loops() {
    return new ProjectedLoops(state, this);
  }

  BalancerInput input() {
    return reported.input;
  }

  LoadReport report(NodeId node) {
    return reported.report(node).load();
  }

  /** The moves in progress or planned. */
  Collection<PendingDecision> moves() {
    return moves.values();
  }

  /** The moves that reports do not fully show yet. */
  List<Completed> completed() {
    return completed;
  }

  Configuration configuration(int segment) {
    return Objects.requireNonNull(input().configurations().get(segment));
  }

  /** The measured load of a segment of the view. */
  SegmentLoad segmentLoad(int segment) {
    return Objects.requireNonNull(reported.segmentLoads().get(segment));
  }

  boolean isMeasured(int segment) {
    return reported.segmentLoads().containsKey(segment);
  }

  @Override
  public boolean isMoving(int segment) {
    return moves.containsKey(segment) || needsRepair(segment);
  }

  /** Whether the only move of a segment fills a node, and may give way to an overload. */
  boolean isOnlyFilling(int segment) {
    PendingDecision move = moves.get(segment);
    return move != null
        && move.is(MoveKind.SPREAD)
        && !needsRepair(segment)
        && !separatesZones(move);
  }

  private boolean separatesZones(PendingDecision move) {
    Placement<NodeId> to = Objects.requireNonNull(move.wanted()).placement();
    return reported.topology.sharesZone(move.from())
        && !reported.topology.sharesZone(move.from().withMembers(to.primary(), to.members()));
  }

  private boolean needsRepair(int segment) {
    return repairs.computeIfAbsent(segment, this::isMisplaced);
  }

  private boolean isMisplaced(int segment) {
    Configuration known = input().configurations().get(segment);
    return known == null || !PendingDecisions.isPresent(structural.get(segment), known);
  }

  /** The decision to move one of this node's copies or roles, with its projected effect. */
  PendingDecision decision(Move<NodeId> move, Duration extraTime) {
    Configuration known = configuration(move.segment());
    SegmentLoad measured = segmentLoad(move.segment());
    ResourceVector load = move.load(segment(known, measured, Urgency.SHED));
    return new PendingDecision(
        move,
        known,
        PendingDecision.wanted(state.self, move, known, measured.bytes()),
        move.to(),
        new Correction(
            move.to(),
            load,
            load.with(Resource.CPU, state.lessons.coresRatio() * load.cpu()),
            move instanceof MoveCopy
                ? input().growth().apply(move.segment())
                : SizeForecast.constant(0)),
        PendingDecision.limit(move, reported.nowNanos + extraTime.toNanos()));
  }

  /** The present loads after all moves. */
  View<NodeId> view() {
    return estimate(Urgency.SHED).ofThePresent();
  }

  /**
   * Every node and this node's segments, now and at each horizon. The urgency decides which earlier
   * moves and refusals count. For balance, the load that is on its way counts as gone.
   */
  View<NodeId> estimate(Urgency urgency) {
    return estimates.computeIfAbsent(
        urgency,
        _ -> {
          View<NodeId> all = reported(urgency).with(this, state.horizons.size());
          return urgency == Urgency.SHED && !moves.isEmpty() ? withoutTransit(all) : all;
        });
  }

  /** The same with the rates as last measured, and no forecasts. */
  View<NodeId> reported(Urgency urgency) {
    return View.withLazySegments(
        state.self, reported.nowMillis, nodes(), () -> segments(urgency), past);
  }

  private View<NodeId> withoutTransit(View<NodeId> all) {
    Outlook left = ofNode(state.self).minus(inTransit());
    ResourceVector load =
        all.own().load().withRates(rate -> left.mean(0, Resource.RATES.indexOf(rate)));
    List<NodeView<NodeId>> changed = new ArrayList<>(all.nodes());
    changed.set(reported.topology.indexOf(state.self), all.own().withLoad(load));
    return new View<>(state.self, reported.nowMillis, changed, all.segments(), past);
  }

  /**
   * This node's risks that call for moves, the nearest first. A forecast counts only if it clearly
   * exceeds the present, which is better known.
   */
  List<OverloadRisk> risks() {
    if (risks == null) {
      Outlook own = ofNode(state.self);
      ResourceVector capacity = ownCapacity();
      risks = new ArrayList<>();
      for (int moment = 0; moment <= state.horizons.size(); moment++) {
        for (OverloadRisk risk : state.rule.overload().risks(capacity, own, moment)) {
          int rate = Resource.RATES.indexOf(risk.resource());
          if (risk.triggers(state.policy.confidence())
              && (moment == 0
                  || own.mean(moment, rate) > own.mean(0, rate) * (1 + state.policy.band()))) {
            risks.add(risk);
          }
        }
      }
    }
    return risks;
  }

  List<NodeId> refusalsUnderOverload(int segment) {
    return state.memory.refusedUnderOverload(segment, this::isHealthy, reported.nowMillis);
  }

  /** Whether a node currently serves without lag or rejections. */
  boolean isHealthy(NodeId node) {
    return reported.topology.indexOf(node) >= 0 && MoveEvaluator.isHealthy(report(node));
  }

  ResourceVector ownCapacity() {
    return reported.strength(reported.topology.indexOf(state.self)).capacity();
  }

  private List<NodeView<NodeId>> nodes() {
    if (nodes == null) {
      Set<NodeId> targets = new TreeSet<>();
      moves().forEach(move -> targets.add(move.target()));
      List<NodeView<NodeId>> all = reported.nodes(state, targets.size());
      completed.stream()
          .filter(move -> !move.isInSizes(reported.nowNanos))
          .forEach(move -> apply(move.decision().correction(), all));
      moves().forEach(move -> apply(move.correction(), all));
      nodes = all;
    }
    return nodes;
  }

  private void apply(Correction correction, List<NodeView<NodeId>> nodes) {
    int self = reported.topology.indexOf(state.self);
    int target = reported.topology.indexOf(correction.target());
    nodes.set(self, nodes.get(self).withLoad(nodes.get(self).load().minus(correction.relieved())));
    if (target >= 0) {
      nodes.set(
          target, nodes.get(target).withLoad(nodes.get(target).load().plus(correction.borne())));
    }
  }

  private List<SegmentView<NodeId>> segments(Urgency urgency) {
    List<SegmentView<NodeId>> segments = new ArrayList<>();
    for (SegmentLoad load : input().own().segments()) {
      Configuration known = input().configurations().get(load.segment());
      if (known != null && known.hasMember(state.self)) {
        segments.add(segment(known, load, urgency));
      }
    }
    return segments;
  }

  private SegmentView<NodeId> segment(Configuration known, SegmentLoad load, Urgency urgency) {
    List<NodeId> inSync =
        known.primary().equals(state.self)
            ? input().equalMembers().getOrDefault(load.segment(), List.of())
            : List.of();
    Set<NodeId> present = reported.topology.nodes();
    return new SegmentView<>(
        load.segment(),
        known.primary(),
        known.members(),
        present.containsAll(inSync) ? inSync : inSync.stream().filter(present::contains).toList(),
        LoadView.asPrimary(load),
        LoadView.asBackup(load),
        load.bytes(),
        load.keyShares().hottest(),
        state.memory.pastMoves(load.segment(), urgency, reported.nowMillis),
        urgency == Urgency.SHED
            ? state.memory.refusedBy(load.segment())
            : refusalsUnderOverload(load.segment()),
        load.coAccessed(),
        load.urgency());
  }

  @Override
  public Outlook ofNode(NodeId node) {
    Outlook load = node.equals(state.self) ? ofSelf() : ofPeer(node);
    double background = state.background.cores(node);
    return background == 0
        ? load
        : load.plus(Outlook.of(new ResourceVector(background, 0, 0, 0, 0)));
  }

  /** A copy in transit, or a fill, still loads its source until the horizon of its duration. */
  private Outlook ofSelf() {
    if (ownOutlook != null) {
      return ownOutlook;
    }
    Outlook load = state.outlook.total();
    for (PendingDecision decision : moves()) {
      if (isStillMeasured(decision)) {
        int arrival = Math.max(1, state.rule.overload().momentOf(decision.bytes()));
        load = load.minus(state.loadOf(decision.move()).from(takesTime(decision) ? arrival : 0));
      }
    }
    for (Completed move : completed) {
      if (!move.isInOutlooks(reported.nowNanos) && isStillMeasured(move.decision())) {
        load = load.minus(state.loadOf(move.decision().move()));
      }
    }
    ownOutlook = load;
    return load;
  }

  private static boolean takesTime(PendingDecision decision) {
    return decision.move() instanceof MoveCopy || decision.is(MoveKind.SPREAD);
  }

  private Outlook ofPeer(NodeId node) {
    Outlook load = ReportedOutlook.decode(report(node), state.horizons, state.outlook.workPrice());
    for (PendingDecision decision : moves()) {
      if (decision.target().equals(node)) {
        load = load.plus(state.loadOf(decision.move()));
      }
    }
    for (Completed move : completed) {
      if (move.decision().target().equals(node) && !move.isInOutlooks(reported.nowNanos)) {
        load = load.plus(move.outlook());
      }
    }
    return load;
  }

  private boolean isStillMeasured(PendingDecision decision) {
    return state.isOwn(decision.move())
        && state.outlook.holds(
            decision.move().segment(), decision.from().primary().equals(state.self));
  }

  @Override
  public Outlook ofMove(int segment, boolean roleOnly) {
    return state.loadOf(segment, roleOnly);
  }

  /**
   * Whether a move takes a segment whose load is forecast to jump to a node that would then be
   * busier than this one is.
   */
  boolean gathers(Move<NodeId> move) {
    if (state.horizons.isEmpty()) {
      return false;
    }
    Outlook load = state.loadOf(move);
    double own = ownCapacity().cpu();
    double target = report(move.to()).capacity().cpu();
    for (int moment = 1; moment < load.moments(); moment++) {
      double then = load.mean(moment, 0);
      if (then > 2 * load.mean(0, 0)
          && then > JUMP_MIN * own
          && (ofNode(move.to()).mean(moment, 0) + then) * own
              > ofNode(state.self).mean(moment, 0) * target) {
        return true;
      }
    }
    return false;
  }

  @Override
  public Outlook inTransit() {
    return moves().stream()
        .filter(decision -> takesTime(decision) && isStillMeasured(decision))
        .map(decision -> state.loadOf(decision.move()))
        .reduce(Outlook.ZERO, Outlook::plus);
  }

  @Override
  public double queuedBytes() {
    return moves().stream().mapToDouble(PendingDecision::bytes).sum();
  }

  List<MoveCopy<NodeId>> queuedCopies() {
    List<MoveCopy<NodeId>> copies = new ArrayList<>();
    for (PendingDecision decision : moves()) {
      if (decision.move() instanceof MoveCopy<NodeId> copy) {
        copies.add(copy);
      }
    }
    return copies;
  }

  /** Whether this node forecasts its memory and disk use. */
  boolean forecastsSpace() {
    return forecastsSpace;
  }

  /**
   * A node's memory and disk, with its inbound copies. Outbound ones count until they have left.
   */
  NodeSpace space(NodeId node) {
    return spaces.computeIfAbsent(node, this::projectSpace);
  }

  private NodeSpace projectSpace(NodeId node) {
    NodeSpace space = GossipedGrowth.of(report(node), input().memoryCounts());
    if (node.equals(state.self)) {
      return space;
    }
    SizeForecast inbound = SizeForecast.constant(0);
    for (MoveCopy<NodeId> copy : queuedCopies()) {
      if (copy.to().equals(node)) {
        inbound = inbound.plus(input().growth().apply(copy.segment()));
      }
    }
    for (Completed move : completed) {
      if (move.decision().target().equals(node)) {
        SizeForecast copy = move.decision().correction().copy();
        inbound = inbound.plus(move.isInSizes(reported.nowNanos) ? copy.withBytes(0) : copy);
      }
    }
    // The reserve holds the copies of all senders, once the target has granted them.
    return space.with(
        inbound.withBytes(
            Math.max(inbound.bytes(), (double) reported.report(node).reserve().usedBytes())));
  }
}
