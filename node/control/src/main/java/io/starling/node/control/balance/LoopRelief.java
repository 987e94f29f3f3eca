package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.MoveFilter;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Outlook;
import io.starling.forecast.shed.Outlooks;
import io.starling.forecast.shed.OverloadRule;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.Verdict;
import io.starling.forecast.shed.View;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.node.load.LoadView;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link OverloadRule} to one event loop that is over the threshold. The rule sees only
 * that loop's segments, and each node as the loop that would receive them.
 */
final class LoopRelief implements Outlooks<NodeId>, MoveFilter<NodeId> {
  private final BalancerState state;
  private final MoveConstraints allowed;
  private final ProjectedCluster cluster;
  private final ProjectedLoops loops;
  private final int loop;
  private final View<NodeId> whole;
  private final List<SegmentView<NodeId>> segments;

  /** The part of the segments' cost that arises on this loop, and not on those of their clients. */
  private final double ownShare;

  private LoopRelief(BalancerState state, MoveConstraints allowed, int loop) {
    this.state = state;
    this.allowed = allowed;
    this.cluster = allowed.cluster();
    this.loops = cluster.loops();
    this.loop = loop;
    this.whole = new LastResort(state, allowed).view();
    this.segments =
        whole.segments().stream()
            .filter(each -> loops.loopOf(state.self, each.segment()) == loop)
            .map(LoopRelief::withoutHotKey)
            .toList();
    double booked = segments.stream().mapToDouble(this::cores).sum();
    double movable = measured().movable() * loops.capacity(state.self);
    this.ownShare = booked > movable ? movable / booked : 1;
  }

  /**
   * The moves for the busiest loop that has any.
   *
   * @param outer what the planner holds this rule back for, if anything
   */
  static Ruling choose(BalancerState state, MoveConstraints allowed, @Nullable Hold outer) {
    Ruling busiest = Ruling.without(LoadRule.LOOP, null);
    for (int loop : state.overloadedLoops(allowed.cluster().report(state.self))) {
      if (outer != null) {
        return Ruling.without(LoadRule.LOOP, outer.onLoop(loop));
      }
      Ruling ruling = new LoopRelief(state, allowed, loop).choose();
      if (!ruling.chosen().isEmpty()) {
        return ruling;
      }
      busiest = busiest.hasCause() ? busiest : ruling;
    }
    return busiest;
  }

  private Ruling choose() {
    Decision<NodeId> decision = rule().decide(view(), this);
    Ruling ruling =
        decision.moves().isEmpty()
            ? Ruling.without(LoadRule.LOOP, hold(decision).onLoop(loop))
            : Ruling.of(LoadRule.LOOP, decision, reason(), Resource.CPU);
    return ruling.judgedBy(segment -> rule().explain(view(), this, segment));
  }

  private Hold hold(Decision<NodeId> empty) {
    return segments.isEmpty() || 2 * measured().movable() < measured().busy()
        ? Obstacle.UNMOVABLE.hold()
        : Hold.ofOverload(empty);
  }

  private Reason reason() {
    return new Reason(
        Reason.Kind.LOAD,
        "Event loop %d on node %s is at %s, over the %s threshold."
            .formatted(
                loop,
                state.self,
                Reason.percent(measured().busy()),
                Reason.percent(state.policy.nodeThreshold())));
  }

  private LoopLoad measured() {
    return cluster.report(state.self).loops().get(loop);
  }

  private OverloadRule<NodeId> rule() {
    return new OverloadRule<NodeId>(state.policy, List.of()).within(this);
  }

  private View<NodeId> view() {
    return new View<>(
        state.self,
        whole.nowMillis(),
        whole.nodes().stream().map(this::asLoop).toList(),
        segments,
        whole.past());
  }

  /**
   * The load is capped: the rule lets no saturated node send a busy copy, but this node has idle
   * cores.
   */
  private NodeView<NodeId> asLoop(NodeView<NodeId> node) {
    double capacity = loops.capacity(node.id());
    double load = Math.min(cores(node.id()), state.policy.nodeThreshold() * capacity);
    return new NodeView<>(
        node.id(),
        node.zone(),
        node.capacity().with(Resource.CPU, capacity),
        node.load().with(Resource.CPU, load),
        node.reserveFreeBytes(),
        node.accepts(),
        node.distrusted(),
        node.movesIn(),
        node.movesOut(),
        node.p99Millis(),
        node.roundTripMillis());
  }

  /** Hot keys that share a loop must be able to part; {@link #against} ensures room for them. */
  private static SegmentView<NodeId> withoutHotKey(SegmentView<NodeId> segment) {
    return new SegmentView<>(
        segment.segment(),
        segment.primary(),
        segment.members(),
        segment.inSync(),
        segment.asPrimary(),
        segment.asBackup(),
        segment.bytes(),
        /* hottestKeyShare= */ 0,
        segment.pastMoves(),
        segment.refusedBy(),
        segment.coAccessed(),
        segment.urgency());
  }

  private double cores(SegmentView<NodeId> segment) {
    return loops.loadOf(segment.segment(), /* roleOnly= */ false).cpu();
  }

  /** A node with another number of loops spreads the segments over several; the idlest counts. */
  private double cores(NodeId node) {
    return segments.stream()
        .mapToInt(each -> loops.loopOf(node, each.segment()))
        .distinct()
        .mapToDouble(each -> loops.cores(node, each))
        .min()
        .orElse(0);
  }

  @Override
  public double addedWriteMillis(Move<NodeId> move) {
    return allowed.addedWriteMillis(move);
  }

  @Override
  public @Nullable Verdict against(Move<NodeId> move) {
    NodeId target = move.to();
    boolean roleOnly = move instanceof Move.PassRole;
    if (!cluster.isHealthy(target)) {
      return Verdict.TARGET_DISTRUSTED;
    }
    if (!roleOnly && !cluster.isHealthy(state.self)) {
      return Verdict.SELF_STANDS_STILL;
    }
    ResourceVector load = loops.loadOf(move.segment(), roleOnly);
    double threshold = state.policy.nodeThreshold();
    double onLoop =
        loops.cores(target, loops.loopOf(target, move.segment())) + ownShare * load.cpu();
    if (onLoop > threshold * loops.capacity(target)) {
      return Verdict.TARGET_LOOP_FULL;
    }
    LoadReport report = cluster.report(target);
    double onNode =
        LoadView.vector(report.used(), 0)
            .plus(load)
            .rateUtilisation(state.balanced(report.capacity()));
    return onNode > threshold ? Verdict.TARGET_OVERFILLED : allowed.againstEffects(move);
  }

  @Override
  public Outlook ofNode(NodeId node) {
    return ofCores(cores(node));
  }

  @Override
  public Outlook ofMove(int segment, boolean roleOnly) {
    return ofCores(ownShare * loops.loadOf(segment, roleOnly).cpu());
  }

  private static Outlook ofCores(double cores) {
    return Outlook.of(ResourceVector.ZERO.with(Resource.CPU, cores));
  }

  @Override
  public boolean isMoving(int segment) {
    return cluster.isMoving(segment) && !cluster.isOnlyFilling(segment);
  }

  @Override
  public double queuedBytes() {
    return cluster.queuedBytes();
  }

  @Override
  public Outlook inTransit() {
    return Outlook.ZERO;
  }
}
