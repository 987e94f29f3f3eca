package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.MoveFilter;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.PastMoves;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.Verdict;
import io.starling.forecast.shed.View;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster with other CPU figures than the smoothed ones, for {@link
 * io.starling.forecast.shed.ShedRule#relieve}. Only CPU is balanced in it, and a cooldown holds
 * only for its first seconds.
 */
final class ReliefView implements MoveFilter<NodeId> {
  /** More overloaded nodes than this do not shrink each one's part of a peer further. */
  private static final int RIVALS_MAX = 4;

  private final BalancerState state;
  private final boolean pressing;
  private final MoveConstraints allowed;
  private final View<NodeId> smoothed;
  private final List<NodeView<NodeId>> nodes = new ArrayList<>();
  private final List<SegmentView<NodeId>> segments = new ArrayList<>();
  private final TreeMap<NodeId, Double> bearable = new TreeMap<>();
  private boolean passesRoles = true;

  /**
   * @param pressing whether a saturation has lasted. It then counts more than the even spread of a
   *     surge, and does not wait for other copies that a target is receiving.
   */
  ReliefView(BalancerState state, MoveConstraints allowed, boolean pressing) {
    this.pressing = pressing;
    this.state = state;
    this.allowed = allowed;
    this.smoothed = allowed.cluster().overloadView();
  }

  /** The nodes and segments that the caller may add. */
  View<NodeId> smoothed() {
    return smoothed;
  }

  /**
   * @param utilisationMax up to which a peer may be filled; for this node, where its copies stop
   * @param rivals the nodes that need relief, with this one. Each sees only its part of a peer, so
   *     that together they fill it once.
   */
  void add(
      NodeView<NodeId> node, double cores, double capacity, double utilisationMax, long rivals) {
    int parts = node.id().equals(state.self) ? 1 : Math.clamp(rivals, 1, RIVALS_MAX);
    bearable.put(node.id(), utilisationMax);
    nodes.add(
        new NodeView<>(
            node.id(),
            node.zone(),
            node.capacity().with(Resource.CPU, capacity / parts).with(Resource.PRESENCE, 0),
            node.load().with(Resource.CPU, Math.max(0, cores) / parts),
            node.reserveFreeBytes(),
            node.accepts(),
            node.distrusted(),
            pressing ? 0 : node.movesIn(),
            node.movesOut(),
            node.p99Millis(),
            node.roundTripMillis()));
  }

  void add(SegmentView<NodeId> segment, double cores, double coresAsBackup) {
    long nowMillis = smoothed.nowMillis();
    boolean frozen = state.memory.isFrozenUnderSaturation(segment.segment(), nowMillis);
    segments.add(
        segment
            .withDemand(
                segment.asPrimary().with(Resource.CPU, cores),
                segment.asBackup().with(Resource.CPU, coresAsBackup))
            .withHistory(
                frozen ? new PastMoves(nowMillis, 1) : PastMoves.NONE, segment.refusedBy()));
  }

  Decision<NodeId> decide(boolean copies) {
    return state
        .rule
        .relief()
        .within(this)
        .relieve(
            new View<>(state.self, smoothed.nowMillis(), nodes, segments, smoothed.past()),
            node -> bearable.getOrDefault(node, 0.0),
            copies);
  }

  /** The same without passing any role. */
  Decision<NodeId> decideCopies() {
    passesRoles = false;
    return decide(/* copies= */ true);
  }

  @Override
  public double addedWriteMillis(Move<NodeId> move) {
    return allowed.addedWriteMillis(move);
  }

  @Override
  public @Nullable Verdict against(Move<NodeId> move) {
    if (!passesRoles && move instanceof Move.PassRole) {
      return Verdict.DEFERRED;
    }
    ProjectedCluster cluster = allowed.cluster();
    if (cluster.isMoving(move.segment()) && !cluster.isOnlyFilling(move.segment())) {
      return Verdict.ALREADY_MOVING;
    }
    return !pressing && cluster.gathers(move) ? Verdict.DEFERRED : allowed.againstEffects(move);
  }
}
