package io.starling.node.control.balance;

import io.starling.forecast.shed.Goal;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Prospect;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.Urgency;
import io.starling.forecast.shed.View;
import io.starling.gossip.status.LatestLoad;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.node.load.SegmentWork;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The estimate for one event loop. It has only that loop's segments, and each other node as the
 * loops that would receive them.
 *
 * <p>Nobody knows the demand of a saturated loop, only that it exceeds what was served. Loads are
 * then the last second's counted work, where this loop's is 100%. A node that is slow for another
 * reason than its share of the requests therefore moves nothing.
 */
final class LoopEstimate {
  /** A target must end with clearly less work than saturated the source. */
  private static final double WORK_MAX = 0.85;

  /**
   * The same for work that is even over the segments, which differs this much between nodes by
   * backlogs alone. The source's copies stop here too, since each delays those before it.
   */
  private static final double WORK_CLEARLY_LESS = 0.7;

  /** Its loops and its node must also have the CPU time, by their own measurements. */
  private static final double BUSY_MAX = 0.9;

  /** Load is concentrated if the busier half of a loop's primaries has this share of their work. */
  private static final double CONCENTRATED = 0.75;

  private final BalancerState state;
  private final MoveConstraints allowed;
  private final ProjectedCluster cluster;
  private final ProjectedLoops loops;
  private final int number;
  private final boolean saturated;
  private final LoopLoad own;
  private final View<NodeId> whole;
  private final List<SegmentView<NodeId>> segments;

  /** Converts the segments' work, or their CPU time, to cores of this loop. */
  private final double scale;

  private final boolean concentrated;

  /** The work that moves in progress bring, by node and loop. It is negative at this node. */
  private final TreeMap<NodeId, TreeMap<Integer, Double>> moving = new TreeMap<>();

  private final TreeMap<NodeId, Double> limits = new TreeMap<>();

  LoopEstimate(BalancerState state, MoveConstraints allowed, int number) {
    this.state = state;
    this.allowed = allowed;
    this.cluster = allowed.cluster();
    this.loops = cluster.loops();
    this.number = number;
    this.saturated = allowed.urgency() == Urgency.SATURATION;
    this.own = cluster.report(state.self).loops().get(number);
    this.whole = cluster.reported(allowed.urgency());
    this.segments =
        whole.segments().stream()
            .filter(each -> loops.loopOf(state.self, each.segment()) == number)
            .toList();
    double capacity = loops.capacity(state.self);
    // Part of a segment's CPU time arises on the loops of its clients.
    double booked = Math.max(sum(segment -> measured(segment).here()), own.movable() * capacity);
    this.scale =
        saturated
            ? capacity / own.latest().work()
            : booked > 0 ? own.movable() * capacity / booked : 1;
    this.concentrated = saturated && !needsCopies() && isSkewed();
    if (saturated) {
      projectMoves();
    }
  }

  /** The loop's number, unless it is the whole node. */
  OptionalInt numberIfSeparate() {
    return ProjectedLoops.hasSeparateLoops(cluster.report(state.self))
        ? OptionalInt.of(number)
        : OptionalInt.empty();
  }

  /** After the moves in progress. */
  double utilisation() {
    return load(state.self, number) / loops.capacity(state.self);
  }

  boolean isEmpty() {
    return segments.isEmpty();
  }

  /** Whether most of the loop's work belongs to no segment. */
  boolean isUnmovable() {
    return isEmpty() || 2 * own.movable() < own.busy();
  }

  /** Whether most of the work, as that of writes, stays when roles pass. */
  boolean needsCopies() {
    return sum(segment -> measured(segment).moved(/* roleOnly= */ true)) < own.latest().work() / 2;
  }

  /**
   * Load that is even over the segments is usually even over the nodes, whose reports may not show
   * it yet, or show too little work because they stall.
   */
  boolean isConcentrated() {
    return concentrated;
  }

  private boolean isSkewed() {
    double[] ascending =
        segments.stream()
            .filter(each -> each.primary().equals(state.self))
            .mapToDouble(each -> measured(each.segment()).here())
            .sorted()
            .toArray();
    return DoubleStream.of(ascending).skip(ascending.length / 2).sum()
        >= CONCENTRATED * DoubleStream.of(ascending).sum();
  }

  /** A saturated loop aims at an even share, since waiting requests would take any freed place. */
  Goal<NodeId> goal() {
    double threshold = state.policy.nodeThreshold();
    return new Goal<>(
        allowed.urgency(),
        Resource.CPU,
        0,
        saturated ? 0 : threshold,
        saturated ? WORK_CLEARLY_LESS : threshold,
        node -> limits.computeIfAbsent(node, this::limit),
        saturated ? cluster.reported.saturatedNodes() : 1);
  }

  View<NodeId> view() {
    return new View<>(
        state.self,
        whole.nowMillis(),
        whole.nodes().stream().map(this::asLoops).toList(),
        segments.stream().map(this::onLoop).toList(),
        whole.past());
  }

  private SegmentView<NodeId> onLoop(SegmentView<NodeId> segment) {
    SegmentWork load = measured(segment.segment());
    return segment.withDemand(
        segment.asPrimary().with(Resource.CPU, scale * load.here()),
        segment.asBackup().with(Resource.CPU, scale * load.asBackup()));
  }

  /** A saturation that has lasted does not wait for other copies that a target is receiving. */
  private NodeView<NodeId> asLoops(NodeView<NodeId> node) {
    return new NodeView<>(
        node.id(),
        node.zone(),
        node.capacity().with(Resource.CPU, capacity(node.id())),
        node.load().with(Resource.CPU, Math.max(0, load(node.id()))).withAhead(Prospect.NONE),
        node.reserveFreeBytes(),
        node.accepts(),
        node.distrusted(),
        saturated && allowed.lasting() ? 0 : node.movesIn(),
        node.movesOut(),
        node.p99Millis(),
        node.roundTripMillis());
  }

  private IntStream receiving(NodeId node) {
    return segments.stream().mapToInt(each -> loops.loopOf(node, each.segment())).distinct();
  }

  private double capacity(NodeId node) {
    return Math.min(
        cluster.report(node).capacity().cpu(),
        (double) receiving(node).count() * loops.capacity(node));
  }

  /** A member has at least the backup work of the segments that it shares, whatever it reports. */
  private double load(NodeId node) {
    double reported = receiving(node).mapToDouble(loop -> load(node, loop)).sum();
    double shared =
        segments.stream()
            .filter(each -> !node.equals(state.self) && each.members().contains(node))
            .mapToDouble(each -> measured(each.segment()).asBackup())
            .sum();
    return Math.max(reported, scale * shared);
  }

  private double load(NodeId node, int loop) {
    LatestLoad latest = latest(node, loop);
    return latest.equals(LatestLoad.NONE)
        ? cores(node, loop)
        : scale * (latest.work() + movingTo(node, loop));
  }

  /** The load up to which a peer may be filled, given its free CPU time. */
  private double limit(NodeId node) {
    LoadReport report = cluster.report(node);
    double most = saturated ? BUSY_MAX : state.policy.nodeThreshold();
    double capacity = capacity(node);
    double used =
        IntStream.range(0, Math.max(1, report.loops().size()))
            .mapToDouble(loop -> cores(node, loop))
            .sum();
    if (!concentrated || latest(node, 0).equals(LatestLoad.NONE)) {
      used = Math.max(used, report.used().cpu());
    }
    double free =
        Math.min(
            most * capacity - receiving(node).mapToDouble(loop -> cores(node, loop)).sum(),
            most * report.capacity().cpu() - used);
    if (capacity <= 0 || (!concentrated && allowed.isAboutAsBusy(node))) {
      return 0;
    }
    return saturated
        ? Math.min(
            concentrated ? WORK_MAX : WORK_CLEARLY_LESS,
            (load(node) + free / own.latest().busy()) / capacity)
        : (load(node) + free) / capacity;
  }

  /** The CPU use of a loop, with the moving work at what it costs here. */
  private double cores(NodeId node, int loop) {
    LatestLoad latest = latest(node, loop);
    double measured =
        latest.equals(LatestLoad.NONE)
            ? loops.cores(node, loop)
            : latest.busy() * loops.capacity(node);
    return measured + own.latest().busy() * scale * movingTo(node, loop);
  }

  /** None if the averages count: without a saturation, and from a release that counts no work. */
  private LatestLoad latest(NodeId node, int loop) {
    List<LoopLoad> all = cluster.report(node).loops();
    return saturated && !all.isEmpty() ? all.get(loop).latest() : LatestLoad.NONE;
  }

  private SegmentWork measured(int segment) {
    SegmentLoad load = cluster.segmentLoad(segment);
    return saturated
        ? load.latest()
        : new SegmentWork(load.recent().here().cpu(), load.recent().asBackup().cpu());
  }

  private double sum(IntToDoubleFunction ofSegment) {
    return segments.stream().mapToInt(SegmentView::segment).mapToDouble(ofSegment).sum();
  }

  /** Fills are left out: they are slow, and give way to a relief. */
  private void projectMoves() {
    for (PendingDecision decision : cluster.moves()) {
      Move<NodeId> move = decision.move();
      int segment = move.segment();
      if (cluster.isMeasured(segment) && state.isOwn(move) && !cluster.isOnlyFilling(segment)) {
        double work = measured(segment).moved(move instanceof Move.PassRole);
        project(state.self, segment, -work);
        project(move.to(), segment, work);
      }
    }
  }

  private void project(NodeId node, int segment, double work) {
    if (cluster.reported.topology.indexOf(node) >= 0) {
      moving
          .computeIfAbsent(node, _ -> new TreeMap<>())
          .merge(loops.loopOf(node, segment), work, Double::sum);
    }
  }

  private double movingTo(NodeId node, int loop) {
    TreeMap<Integer, Double> byLoop = moving.get(node);
    return byLoop == null ? 0 : byLoop.getOrDefault(loop, 0.0);
  }
}
