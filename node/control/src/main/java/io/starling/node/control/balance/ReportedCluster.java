package io.starling.node.control.balance;

import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Resource;
import io.starling.gossip.status.MoveCause;
import io.starling.gossip.status.MovePhase;
import io.starling.gossip.status.MoveStatus;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.health.FarNodes;
import io.starling.node.load.LoadView;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/** The latest report of every node at the time of one decision, in the order of the peers. */
final class ReportedCluster {
  private static final long SILENCE_NANOS = Duration.ofSeconds(6).toNanos();

  /** A node whose loops lag more is distrusted. */
  private static final double LAG_MILLIS_MAX = 500;

  final BalancerInput input;
  final Topology topology;
  final SortedSet<NodeId> far;
  final long nowNanos;
  final long nowMillis;

  private final List<NodeReport> reports;
  private final LoadView loads;
  private final Map<Integer, SegmentLoad> segmentLoads = new LinkedHashMap<>();

  /** The position of the last lookup. Most lookups go through the nodes in order. */
  private int last;

  private ReportedCluster(
      BalancerInput input,
      Topology topology,
      List<NodeReport> reports,
      long nowNanos,
      long nowMillis) {
    this.input = input;
    this.topology = topology;
    this.reports = reports;
    this.far = FarNodes.among(input.statuses());
    this.loads = new LoadView(reports, input.memoryCounts());
    this.nowNanos = nowNanos;
    this.nowMillis = nowMillis;
  }

  /** Empty until every peer has reported and this node has measured a segment. */
  static Optional<ReportedCluster> of(
      BalancerInput input, Topology topology, long nowNanos, long nowMillis) {
    NodeReport[] reports = new NodeReport[input.peers().size()];
    int count = 0;
    for (NodeStatus status : input.statuses()) {
      int index = topology.indexOf(status.nodeId(), count);
      if (index >= 0) {
        reports[index] = status.report();
        count++;
      }
    }
    return count == reports.length
            && topology.indexOf(input.self()) >= 0
            && !input.own().segments().isEmpty()
        ? Optional.of(
            new ReportedCluster(input, topology, Arrays.asList(reports), nowNanos, nowMillis))
        : Optional.empty();
  }

  /** About how long a change on one node takes to be measured, and to reach the others' reports. */
  long gossipNanos() {
    int rounds = Integer.SIZE - Integer.numberOfLeadingZeros(reports.size() - 1);
    return Duration.ofSeconds(2L + rounds).toNanos();
  }

  NodeReport report(NodeId node) {
    last = topology.indexOf(node, last + 1);
    return report(last);
  }

  /** This node's segments by number, indexed on first use. */
  Map<Integer, SegmentLoad> segmentLoads() {
    if (segmentLoads.isEmpty()) {
      input.own().segments().forEach(load -> segmentLoads.put(load.segment(), load));
    }
    return segmentLoads;
  }

  /** The number of nodes at which requests wait. */
  int saturatedNodes() {
    return (int) reports.stream().filter(report -> report.load().isSaturated()).count();
  }

  /** Whether a peer's report is too old to rely on. */
  boolean isSilent(NodeId peer, BalancerState state) {
    return state.ages.isOlder(peer, nowNanos, SILENCE_NANOS);
  }

  NodeReport report(int index) {
    return reports.get(index);
  }

  Spreading.Strength strength(int index) {
    NodeReport report = report(index);
    return new Spreading.Strength(
        loads.capacity(report), loads.load(report), report.load().outlook().hasShed());
  }

  /**
   * The nodes with their reported loads. Disk capacity is segment data plus free space, since no
   * move can remove other files.
   *
   * @param movesOut the number of nodes that this node is moving segments to
   */
  List<NodeView<NodeId>> nodes(BalancerState state, int movesOut) {
    boolean[] receiving = receiving();
    int self = topology.indexOf(input.self());
    List<NodeView<NodeId>> nodes = new ArrayList<>(reports.size());
    for (int i = 0; i < reports.size(); i++) {
      Peer peer = input.peers().get(i);
      NodeReport report = report(i);
      double data = report.holdings().usedBytes();
      double free = Math.max(0, report.load().capacity().disk() - report.load().movable().disk());
      nodes.add(
          new NodeView<>(
              peer.id(),
              peer.zone(),
              loads.capacity(report).with(Resource.DISK, data + free),
              loads.load(report).with(Resource.DISK, data),
              report.reserve().freeBytes(),
              peer.stays(),
              report.load().loopLagMillis() > LAG_MILLIS_MAX
                  || (i != self && isSilent(peer.id(), state)),
              receiving[i] ? 1 : 0,
              i == self ? movesOut : Math.min(1, report.moves().underWay()),
              report.load().p99Millis(),
              i == self ? 0 : topology.roundTripMillis(i)));
    }
    return nodes;
  }

  /** The nodes that receive copies for balance from others. This node's own are projected. */
  private boolean[] receiving() {
    boolean[] receiving = new boolean[reports.size()];
    for (NodeReport report : reports) {
      List<MoveStatus> moves = report.moves().first();
      for (int i = 0; i < moves.size(); i++) {
        MoveStatus move = moves.get(i);
        if (move.bytesTotal() > 0
            && move.cause() == MoveCause.BALANCE
            && move.phase() != MovePhase.PROBATION
            && !move.from().equals(input.self())) {
          int target = topology.indexOf(move.to());
          if (target >= 0) {
            receiving[target] = true;
          }
        }
      }
    }
    return receiving;
  }
}
