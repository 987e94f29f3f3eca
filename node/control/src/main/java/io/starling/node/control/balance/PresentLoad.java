package io.starling.node.control.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Outlook;
import io.starling.forecast.shed.Outlooks;
import io.starling.forecast.shed.Past;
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
 * The latest measurements, without forecasts or what earlier moves have taught. For one event loop
 * it has only that loop's segments and CPU time, and each node as the loop that would receive them.
 */
final class PresentLoad implements Outlooks<NodeId> {
  private final BalancerState state;
  private final ProjectedCluster cluster;
  private final ProjectedLoops loops;
  private final int loop;
  private final List<SegmentView<NodeId>> segments;

  /** The part of the segments' cost that arises on this loop, and not on those of their clients. */
  private final double ownShare;

  /**
   * @param loop its number, or {@link Hold#WHOLE_NODE}
   */
  PresentLoad(BalancerState state, ProjectedCluster cluster, int loop) {
    this.state = state;
    this.cluster = cluster;
    this.loops = cluster.loops();
    this.loop = loop;
    List<SegmentView<NodeId>> all = cluster.overloadView().segments();
    if (loop == Hold.WHOLE_NODE) {
      this.segments = all;
      this.ownShare = 1;
    } else {
      this.segments =
          all.stream()
              .filter(each -> loops.loopOf(state.self, each.segment()) == loop)
              .map(PresentLoad::withoutHotKey)
              .toList();
      double booked =
          segments.stream()
              .mapToDouble(each -> loops.loadOf(each.segment(), /* roleOnly= */ false).cpu())
              .sum();
      double movable = measured().movable() * loops.capacity(state.self);
      this.ownShare = booked > movable ? movable / booked : 1;
    }
  }

  int loop() {
    return loop;
  }

  boolean isOfLoop() {
    return loop != Hold.WHOLE_NODE;
  }

  /** Whether most of a loop's work belongs to no segment. */
  boolean isUnmovable() {
    return isOfLoop() && (segments.isEmpty() || 2 * measured().movable() < measured().busy());
  }

  private LoopLoad measured() {
    return cluster.report(state.self).loops().get(loop);
  }

  ResourceVector ownCapacity() {
    ResourceVector whole = cluster.ownCapacity();
    return isOfLoop() ? whole.with(Resource.CPU, loops.capacity(state.self)) : whole;
  }

  View<NodeId> view() {
    View<NodeId> whole = cluster.overloadView();
    Past past = whole.past();
    return new View<>(
        state.self,
        whole.nowMillis(),
        whole.nodes().stream()
            .map(node -> node.id().equals(state.self) ? node.trusted() : node)
            .map(node -> isOfLoop() ? asLoop(node) : node)
            .toList(),
        segments,
        new Past(
            past.overSinceMillis(),
            past.windowSegments(),
            past.windowBytes(),
            Past.NONE.latencyRise()));
  }

  /**
   * The load is capped: the rule lets no saturated node send a busy copy, but this node has idle
   * cores.
   */
  private NodeView<NodeId> asLoop(NodeView<NodeId> node) {
    double capacity = loops.capacity(node.id());
    double load = Math.min(idlestLoop(node.id()), state.policy.nodeThreshold() * capacity);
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

  /** Hot keys that share a loop must be able to part; {@link #againstTarget} ensures room. */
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

  /** A node with another number of loops spreads the segments over several. */
  private double idlestLoop(NodeId node) {
    if (node.equals(state.self)) {
      return loops.cores(node, loop);
    }
    return segments.stream()
        .mapToInt(each -> loops.loopOf(node, each.segment()))
        .distinct()
        .mapToDouble(each -> loops.cores(node, each))
        .min()
        .orElse(0);
  }

  /** Against a move that would take its target, or the loop that is to relieve, too far. */
  @Nullable Verdict againstTarget(Move<NodeId> move) {
    NodeId target = move.to();
    LoadReport report = cluster.report(target);
    ResourceVector moved = loops.loadOf(move.segment(), move instanceof Move.PassRole);
    double threshold = state.policy.nodeThreshold();
    if (isOfLoop()
        && loops.cores(target, loops.loopOf(target, move.segment())) + ownShare * moved.cpu()
            > threshold * loops.capacity(target)) {
      return Verdict.TARGET_LOOP_FULL;
    }
    ResourceVector before = isOfLoop() ? LoadView.vector(report.used(), 0) : whole(target);
    return before.plus(moved).rateUtilisation(state.balanced(report.capacity())) > threshold
        ? Verdict.TARGET_OVERFILLED
        : null;
  }

  private ResourceVector whole(NodeId node) {
    ResourceVector load = LoadView.vector(cluster.report(node).movable(), 0);
    return load.with(Resource.CPU, load.cpu() + state.calm.backgroundCores(node));
  }

  @Override
  public Outlook ofNode(NodeId node) {
    return isOfLoop() ? ofCores(idlestLoop(node)) : Outlook.of(whole(node));
  }

  @Override
  public Outlook ofMove(int segment, boolean roleOnly) {
    ResourceVector load = loops.loadOf(segment, roleOnly);
    if (isOfLoop()) {
      return ofCores(ownShare * load.cpu());
    }
    return roleOnly ? Outlook.of(load) : Outlook.ZERO;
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
