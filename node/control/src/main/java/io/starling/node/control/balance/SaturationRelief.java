package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.SegmentView;
import io.starling.gossip.status.LatestLoad;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.node.load.SegmentWork;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Shares the last second's work of a saturated event loop evenly with other nodes.
 *
 * <p>Nobody knows the demand of a saturated loop, only that it exceeds what was served. Shedding
 * down to the threshold would let waiting requests take the freed place, so the aim is an even
 * share. Loads are compared as counted work, where this loop's is 100%. A node that is slow for
 * another reason than its share of the requests therefore moves nothing.
 */
final class SaturationRelief {
  /** A target must end with clearly less work than saturated the source. */
  private static final double WORK_MAX = 0.85;

  /** Work that is even over the segments differs this much between nodes by backlogs alone. */
  private static final double EVEN_WORK_MAX = 0.7;

  /**
   * Copies share a small rate, so each further one delays the relief that the first would bring.
   */
  private static final double WORK_AFTER_COPIES = 0.7;

  /** Its loop and its node must also have the CPU time, by their own measurements. */
  private static final double BUSY_MAX = 0.9;

  /** Load is concentrated if the busier half of a loop's primaries has this share of their work. */
  private static final double CONCENTRATED = 0.75;

  /**
   * So soon after a relief or the start of a surge, the peers have load that their reports lack.
   */
  private static final Duration REPORT_LAG = Duration.ofSeconds(3);

  /** Copying slows a saturated node further, so passed roles get this long to show their effect. */
  private static final Duration COPY_WAIT = Duration.ofSeconds(8);

  private final BalancerState state;
  private final Reliefs reliefs;
  private final SaturationTracker tracker = new SaturationTracker();
  private boolean reportsLag;

  SaturationRelief(BalancerState state, Reliefs reliefs) {
    this.state = state;
    this.reliefs = reliefs;
  }

  void observe(ProjectedCluster cluster) {
    tracker.observe(
        cluster.report(state.self).loops().stream().map(LoopLoad::latest).toList(),
        cluster.reported.nowNanos);
    if (tracker.hasJustBegun()) {
      reportsLag =
          reliefs.afterLoadMoved(REPORT_LAG, cluster) != null
              || state.outlook.hasRiseBegunWithin(REPORT_LAG);
    }
  }

  /** A hold of the other rules, whose averages do not show a new hot spot yet. */
  @Nullable Hold whileNew(long nowNanos) {
    return Obstacle.SATURATION_NEW.lasting(tracker.newForNanos(nowNanos));
  }

  List<Integer> saturatedLoops(ProjectedCluster cluster) {
    LoadReport own = cluster.report(state.self);
    if (!own.isSaturated() || !state.policy.balanceOn().counts(Resource.CPU)) {
      return List.of();
    }
    return IntStream.range(0, own.loops().size())
        .filter(loop ->
            own.loops().get(loop).latest().saturated() && own.loops().get(loop).latest().work() > 0)
        .boxed()
        .toList();
  }

  /**
   * @param outer what the planner holds this rule back for, if anything
   */
  Ruling choose(MoveConstraints allowed, int loop, @Nullable Hold outer) {
    ProjectedCluster cluster = allowed.cluster();
    Hold hold =
        Hold.first(
            outer,
            reliefs.untilReported(cluster.reported),
            reportsLag ? Obstacle.REPORTS_LAG.lasting(tracker.untilLastingNanos()) : null);
    if (hold != null) {
      return Ruling.without(LoadRule.SATURATION, hold);
    }
    Loop saturated = new Loop(allowed, loop, tracker.isLasting());
    if (!saturated.concentrated && tracker.hasJustBegun()) {
      return Ruling.without(LoadRule.SATURATION, Obstacle.SATURATION_NEW.hold());
    }
    Hold ofCopies =
        Hold.first(
            Obstacle.MOVES_PENDING.when(reliefs.movesCopies()),
            reliefs.afterLoadMoved(COPY_WAIT, cluster),
            Obstacle.COPIES_NOT_DUE.when(
                !tracker.isSteady() && (!saturated.needsCopies || tracker.hasJustBegun())));
    Decision<NodeId> decision = saturated.view().decide(/* copies= */ ofCopies == null);
    if (decision.moves().isEmpty()) {
      return Ruling.fruitless(LoadRule.SATURATION, decision, ofCopies);
    }
    // The load may just have left the peers, whose next reports would allow a whole step.
    if (tracker.hasJustBegun() && Reliefs.isSmallStep(decision.moves(), cluster)) {
      return Ruling.without(LoadRule.SATURATION, Obstacle.SATURATION_NEW.hold());
    }
    String where =
        ProjectedLoops.hasSeparateLoops(cluster.report(state.self))
            ? "Event loop " + loop + " on node "
            : "Node ";
    Reason reason =
        new Reason(
            Reason.Kind.LOAD,
            where + state.self + " is at its CPU limit, and requests are waiting.");
    return Ruling.of(LoadRule.SATURATION, decision, reason, Resource.CPU);
  }

  /** One saturated loop, with each node as the loops that would receive its segments. */
  private final class Loop {
    private final MoveConstraints allowed;
    private final ProjectedCluster cluster;
    private final ProjectedLoops loops;
    private final ReliefView view;
    private final int number;
    private final LatestLoad own;
    private final List<SegmentView<NodeId>> segments;

    /** Converts work to cores, so that this loop is exactly full. */
    private final double scale;

    /**
     * Load that is even over the segments is usually even over the nodes, whose reports may not
     * show it yet, or show too little work because they stall.
     */
    private final boolean concentrated;

    /** Most of the work stays when roles pass, so there is no point in waiting for their effect. */
    private final boolean needsCopies;

    /** The work that moves in progress bring, by node and loop. It is negative at this node. */
    private final TreeMap<NodeId, TreeMap<Integer, Double>> moving = new TreeMap<>();

    Loop(MoveConstraints allowed, int number, boolean lasting) {
      this.allowed = allowed;
      this.cluster = allowed.cluster();
      this.loops = cluster.loops();
      this.view = new ReliefView(state, allowed, /* pressing= */ lasting);
      this.number = number;
      this.own = cluster.report(state.self).loops().get(number).latest();
      this.scale = loops.capacity(state.self) / own.work();
      this.segments =
          view.smoothed().segments().stream()
              .filter(each -> loops.loopOf(state.self, each.segment()) == number)
              .toList();
      this.needsCopies = roleWork() < own.work() / 2;
      this.concentrated = isConcentrated() && !needsCopies;
    }

    ReliefView view() {
      projectMoves();
      long saturated =
          view.smoothed().nodes().stream()
              .filter(node -> cluster.report(node.id()).isSaturated())
              .count();
      for (NodeView<NodeId> node : view.smoothed().nodes()) {
        if (node.id().equals(state.self)) {
          view.add(
              node,
              scale * (own.work() + movingTo(state.self, number)),
              loops.capacity(state.self),
              WORK_AFTER_COPIES,
              saturated);
        } else {
          addPeer(node, saturated);
        }
      }
      for (SegmentView<NodeId> segment : segments) {
        SegmentWork work = cluster.segmentLoad(segment.segment()).latest();
        view.add(segment, scale * work.here(), scale * work.asBackup());
      }
      return view;
    }

    /** What is left, mostly writes, has risen on the other members too. */
    private double roleWork() {
      return segments.stream()
          .mapToDouble(
              each -> cluster.segmentLoad(each.segment()).latest().moved(/* roleOnly= */ true))
          .sum();
    }

    /**
     * The least work that a peer has by its copies of this loop's segments, whatever it reports.
     */
    private double sharedWork(NodeId peer) {
      return segments.stream()
          .filter(each -> each.members().contains(peer))
          .mapToDouble(each -> cluster.segmentLoad(each.segment()).latest().asBackup())
          .sum();
    }

    private boolean isConcentrated() {
      double[] ascending =
          segments.stream()
              .filter(each -> each.primary().equals(state.self))
              .mapToDouble(each -> cluster.segmentLoad(each.segment()).latest().here())
              .sorted()
              .toArray();
      return DoubleStream.of(ascending).skip(ascending.length / 2).sum()
          >= CONCENTRATED * DoubleStream.of(ascending).sum();
    }

    /** Fills are left out: they are slow, and give way to a relief. */
    private void projectMoves() {
      TreeMap<Integer, SegmentLoad> measured = new TreeMap<>();
      cluster.input().own().segments().forEach(load -> measured.put(load.segment(), load));
      for (PendingDecision decision : cluster.moves()) {
        Move<NodeId> move = decision.move();
        SegmentLoad load = measured.get(move.segment());
        if (load != null && state.isOwn(move) && !cluster.isOnlyFilling(move.segment())) {
          double work = load.latest().moved(move instanceof Move.PassRole);
          project(state.self, move.segment(), -work);
          project(move.to(), move.segment(), work);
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

    private void addPeer(NodeView<NodeId> node, long rivals) {
      NodeId id = node.id();
      LoadReport report = cluster.report(id);
      int[] receiving =
          segments.stream().mapToInt(each -> loops.loopOf(id, each.segment())).distinct().toArray();
      double capacity = Math.min(report.capacity().cpu(), receiving.length * loops.capacity(id));
      double load =
          Math.max(
              scale * sharedWork(id),
              IntStream.of(receiving).mapToDouble(loop -> load(id, loop)).sum());
      double freeCores =
          Math.min(
              BUSY_MAX * capacity - cores(id, IntStream.of(receiving)),
              BUSY_MAX * report.capacity().cpu()
                  - cores(id, IntStream.range(0, Math.max(1, report.loops().size()))));
      if (!concentrated || latest(id, 0).equals(LatestLoad.NONE)) {
        freeCores = Math.min(freeCores, BUSY_MAX * report.capacity().cpu() - report.used().cpu());
      }
      double bearable =
          capacity > 0 && (concentrated || !allowed.isAboutAsBusy(id))
              ? Math.min(
                  concentrated ? WORK_MAX : EVEN_WORK_MAX,
                  (load + freeCores / own.busy()) / capacity)
              : 0;
      view.add(node, load, capacity, bearable, rivals);
    }

    /** An older release counts no work, so its CPU use stands in. */
    private double load(NodeId node, int loop) {
      LatestLoad latest = latest(node, loop);
      return latest.equals(LatestLoad.NONE)
          ? cores(node, loop)
          : scale * (latest.work() + movingTo(node, loop));
    }

    private double cores(NodeId node, IntStream some) {
      return some.mapToDouble(loop -> cores(node, loop)).sum();
    }

    /** The CPU use of a loop, with the moving work at what it costs here. */
    private double cores(NodeId node, int loop) {
      LatestLoad latest = latest(node, loop);
      double measured =
          latest.equals(LatestLoad.NONE)
              ? loops.cores(node, loop)
              : latest.busy() * loops.capacity(node);
      return measured + own.busy() * scale * movingTo(node, loop);
    }

    private LatestLoad latest(NodeId node, int loop) {
      List<LoopLoad> all = cluster.report(node).loops();
      return all.isEmpty() ? LatestLoad.NONE : all.get(loop).latest();
    }
  }
}
