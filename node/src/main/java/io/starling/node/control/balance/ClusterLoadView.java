package io.starling.node.control.balance;

import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Past;
import io.starling.forecast.shed.Prospect;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.View;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.MoveCause;
import io.starling.gossip.status.MovePhase;
import io.starling.gossip.status.MoveStatus;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.load.LoadView;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What the shed rule is shown: what the nodes told, corrected by what this one has set in motion
 * since.
 *
 * <p>What else is on a disk is no load that a move could take away: of a disk the copies count, and
 * what is free beside them.
 */
final class ClusterLoadView {
  private static final double LAG_MILLIS_MAX = 500;

  private final BalancerInput around;
  private final Collection<PendingDecision> underWay;
  private final Collection<Correction> unreported;
  private final CalmLoads calm;
  private final long nowNanos;
  private final Predicate<NodeId> silent;
  private final TreeMap<NodeId, NodeReport> reports = new TreeMap<>();
  private final LoadView loads;
  private final RoundTrips roundTrips;

  /**
   * @param underWay what is being carried out
   * @param unreported what has been, and is not part of what was told yet
   * @param silent whether nothing new was heard of a node for too long
   */
  ClusterLoadView(
      BalancerInput around,
      Collection<PendingDecision> underWay,
      Collection<Correction> unreported,
      CalmLoads calm,
      long nowNanos,
      Predicate<NodeId> silent) {
    this.around = around;
    this.underWay = underWay;
    this.unreported = unreported;
    this.calm = calm;
    this.nowNanos = nowNanos;
    this.silent = silent;
    for (NodeStatus status : around.statuses()) {
      if (isPresent(status.nodeId())) {
        reports.put(status.nodeId(), status.report());
      }
    }
    this.loads = new LoadView(reports, around.memoryCounts());
    this.roundTrips = new RoundTrips(around.own().roundTripNanos(), around.peers());
    calm.retain(around.peers().stream().map(Peer::id).toList());
  }

  private boolean isPresent(NodeId node) {
    return around.peers().stream().anyMatch(peer -> peer.id().equals(node));
  }

  /** Whether enough is known for a decision: all that are there have told of themselves. */
  boolean isComplete() {
    return reports.size() == around.peers().size() && !around.own().segments().isEmpty();
  }

  View<NodeId> view(long nowMillis, Past past, SegmentMemory memory) {
    List<NodeView<NodeId>> nodes = new ArrayList<>();
    around.peers().forEach(peer -> nodes.add(node(peer)));
    List<SegmentView<NodeId>> segments = new ArrayList<>();
    for (SegmentLoad load : around.own().segments()) {
      Configuration known = around.configurations().get(load.segment());
      if (known != null && known.hasMember(around.self())) {
        segments.add(segment(known, load, memory));
      }
    }
    return new View<>(around.self(), nowMillis, nodes, segments, past);
  }

  /** What a node can do, and what it told that it bears. */
  Spreading.Strength strength(NodeId node) {
    return new Spreading.Strength(loads.capacity(node), loads.load(node));
  }

  private NodeView<NodeId> node(Peer peer) {
    NodeId id = peer.id();
    NodeReport report = reports.get(id);
    if (report == null) {
      throw new IllegalStateException("nothing is known of " + id);
    }
    double ownDisk = report.holdings().usedBytes();
    ResourceVector told = loads.capacity(id);
    double free = Math.max(0, told.disk() - loads.load(id).disk());
    return new NodeView<>(
        id,
        peer.zone(),
        withDisk(told, ownDisk + free),
        corrected(id, withDisk(loads.load(id), ownDisk)),
        report.reserve().freeBytes(),
        peer.stays(),
        report.load().loopLagMillis() > LAG_MILLIS_MAX || silent.test(id),
        movesTo(id),
        movesFrom(id, report),
        report.load().p99Millis(),
        id.equals(around.self()) ? 0 : roundTrips.millis(peer));
  }

  private static ResourceVector withDisk(ResourceVector vector, double disk) {
    return new ResourceVector(
        vector.cpu(), vector.memory(), disk, vector.network(), vector.presence(), vector.ahead());
  }

  private ResourceVector corrected(NodeId node, ResourceVector told) {
    ResourceVector felt = with(unreported, node, calm.take(node, told, nowNanos));
    // Who foresees nothing stays as it is, with what has come and gone.
    ResourceVector load = told.ahead().moments() == 0 ? felt.withAhead(Prospect.NONE) : felt;
    return with(underWay.stream().map(PendingDecision::correction).toList(), node, load);
  }

  private ResourceVector with(
      Collection<Correction> corrections, NodeId node, ResourceVector before) {
    ResourceVector load = before;
    for (Correction correction : corrections) {
      if (correction.target().equals(node)) {
        load = load.plus(correction.borne());
      }
      if (node.equals(around.self())) {
        load = load.minus(correction.relieved());
      }
    }
    return load;
  }

  /** What this node itself sends to it is part of the corrections. */
  private int movesTo(NodeId node) {
    long told =
        reports.values().stream()
            .flatMap(report -> report.moves().first().stream())
            .filter(move -> move.to().equals(node) && !move.from().equals(around.self()))
            .filter(move -> move.cause() == MoveCause.BALANCE)
            .filter(move -> move.phase() != MovePhase.PROBATION && move.bytesTotal() > 0)
            .map(MoveStatus::from)
            .distinct()
            .count();
    return (int) told;
  }

  private int movesFrom(NodeId node, NodeReport report) {
    return node.equals(around.self())
        ? (int) underWay.stream().map(PendingDecision::target).distinct().count()
        : (int) report.moves().first().stream().map(MoveStatus::to).distinct().count();
  }

  private SegmentView<NodeId> segment(Configuration known, SegmentLoad load, SegmentMemory memory) {
    boolean leads = known.primary().equals(around.self());
    List<NodeId> equal = around.equalMembers().getOrDefault(load.segment(), List.of());
    return new SegmentView<>(
        load.segment(),
        known.primary(),
        known.members(),
        leads ? equal.stream().filter(this::isPresent).toList() : List.of(),
        LoadView.asPrimary(load),
        LoadView.asBackup(load),
        load.bytes(),
        load.keyShares().hottest(),
        memory.pastMoves(load.segment()),
        memory.refusedBy(load.segment()),
        load.coAccessed(),
        load.urgency());
  }
}
