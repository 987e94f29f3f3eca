package io.starling.node.control.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.Outlook;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.health.FarNodes;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Has {@linkplain FarNodes far nodes} lead only what near members cannot carry
 * (docs/design/control.md#distance). One test decides both directions, so a role does not go back
 * and forth.
 */
final class NearPrimaries {
  /** A near member carries a role if it stays below this part of the threshold. */
  private static final double CARRIES = 0.75;

  /** In this time the near members report what other far nodes have passed to them. */
  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(10);

  private final BalancerState state;
  private @Nullable Long passedAtNanos;

  NearPrimaries(BalancerState state) {
    this.state = state;
  }

  /** The roles that this node, if it is far, passes to near members now. */
  SortedMap<Integer, NodeId> next(ProjectedCluster cluster) {
    ReportedCluster reported = cluster.reported;
    SortedMap<Integer, NodeId> successors = new TreeMap<>();
    if (!reported.far.contains(state.self)
        || hasEarlierRelease(cluster)
        || (passedAtNanos != null
            && reported.nowNanos - passedAtNanos < BETWEEN_ROUNDS.toNanos())) {
      return successors;
    }
    TreeMap<NodeId, Outlook> added = new TreeMap<>();
    TreeMap<NodeId, Integer> roles = new TreeMap<>();
    for (Configuration known : cluster.input().configurations().values()) {
      roles.merge(known.primary(), 1, Integer::sum);
    }
    for (Configuration known : cluster.input().configurations().values()) {
      int segment = known.segment();
      if (!known.primary().equals(state.self)
          || !cluster.isMeasured(segment)
          || cluster.isMoving(segment)
          || state.memory.isFrozenUnderOverload(segment, reported.nowMillis)) {
        continue;
      }
      Optional<NodeId> successor =
          carriers(cluster, segment, added).stream()
              .min(
                  Comparator.comparingDouble(node ->
                      (roles.getOrDefault(node, 0) + 1)
                          / Spreading.Strength.size(reported.report(node))));
      if (successor.isPresent()) {
        successors.put(segment, successor.get());
        roles.merge(successor.get(), 1, Integer::sum);
        // Every far node may be doing the same.
        for (int i = 0; i < reported.far.size(); i++) {
          added.merge(successor.get(), state.loadOf(segment, /* roleOnly= */ true), Outlook::plus);
        }
      }
    }
    passedAtNanos = successors.isEmpty() ? passedAtNanos : (Long) reported.nowNanos;
    return successors;
  }

  /** Release 0.4.0 reports no round trip, and would fill this node with roles again. */
  private static boolean hasEarlierRelease(ProjectedCluster cluster) {
    return cluster.input().statuses().stream()
        .map(NodeStatus::report)
        .anyMatch(
            report -> report.holdings().primaries() > 0 && report.health().majorityMillis() == 0);
  }

  /**
   * Whether a move from this near node to a far one would slow a segment's writes without need.
   *
   * @param overloaded whether the move is to relieve this node, and not only to even out load
   */
  boolean forbids(Move<NodeId> move, ProjectedCluster cluster, boolean overloaded) {
    if (!cluster.reported.far.contains(move.to()) || cluster.reported.far.contains(state.self)) {
      return false;
    }
    boolean slows = movesRole(move, cluster) || nearBeyondMajority(cluster, move.segment()) == 0;
    return slows && (!overloaded || !carriers(cluster, move.segment(), new TreeMap<>()).isEmpty());
  }

  /** By how much a move makes each write of its segment slower; 0 if that is not known. */
  double addedWriteMillis(Move<NodeId> move, ProjectedCluster cluster) {
    int own = cluster.reported.report(state.self).health().majorityMillis();
    return own > 0 && movesRole(move, cluster)
        ? Math.max(0, cluster.reported.report(move.to()).health().majorityMillis() - own)
        : 0;
  }

  private boolean movesRole(Move<NodeId> move, ProjectedCluster cluster) {
    return !(move instanceof MoveCopy<NodeId> copy)
        || copy.from().equals(cluster.configuration(move.segment()).primary());
  }

  /** Negative if the near members are no majority, so that no primary would be quicker. */
  private static long nearBeyondMajority(ProjectedCluster cluster, int segment) {
    Configuration known = cluster.configuration(segment);
    return known.members().stream().filter(node -> !cluster.reported.far.contains(node)).count()
        - known.majority();
  }

  /** The near backups that could lead a segment now, beside some further load. */
  private List<NodeId> carriers(
      ProjectedCluster cluster, int segment, SortedMap<NodeId, Outlook> added) {
    if (nearBeyondMajority(cluster, segment) < 0) {
      return List.of();
    }
    Outlook role = state.loadOf(segment, /* roleOnly= */ true);
    return cluster.input().equalMembers().getOrDefault(segment, List.of()).stream()
        .filter(node -> !cluster.reported.far.contains(node) && cluster.input().stays(node))
        .filter(node -> cluster.isHealthy(node) && !cluster.reported.isSilent(node, state))
        .filter(node -> !state.memory.refusedBy(segment).contains(node))
        .filter(node -> cluster.loops().utilisationWithRole(node, segment) <= limit())
        .filter(node -> hasRoom(cluster, node, role.plus(added.getOrDefault(node, Outlook.ZERO))))
        .toList();
  }

  private double limit() {
    return CARRIES * state.policy.nodeThreshold();
  }

  /** Now, and at every horizon. */
  private boolean hasRoom(ProjectedCluster cluster, NodeId node, Outlook more) {
    LoadReport report = cluster.report(node);
    if (state.needsRelief(report)) {
      return false;
    }
    Outlook load = cluster.ofNode(node).plus(more);
    ResourceVector capacity = state.balanced(report.capacity());
    for (int moment = 0; moment < load.moments(); moment++) {
      for (int rate = 0; rate < Outlook.RATES; rate++) {
        double limit = limit() * capacity.get(Resource.RATES.get(rate));
        if (limit > 0 && load.mean(moment, rate) > limit) {
          return false;
        }
      }
    }
    return true;
  }
}
