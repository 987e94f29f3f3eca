package io.starling.node.control.balance;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.balance.Reason.Kind;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the moves that go by count: filling underfilled nodes and separating copies that share a
 * zone. {@link Spreading} computes where they go. They ignore the cooldown.
 */
final class SpreadDecisions {
  private final BalancerState state;
  private final Spreading spreading;
  final NearPrimaries near;
  private List<Candidate> zone = List.of();
  private List<Candidate> fill = List.of();

  /** The roles among the candidates that leave this node because it is far. */
  private SortedMap<Integer, NodeId> nearer = new TreeMap<>();

  private boolean hasSteps;

  /** When each node was last being filled, for as long as its reports may lack that load. */
  private final TreeMap<NodeId, Long> fillingAtNanos = new TreeMap<>();

  /** Whether those nodes take less from the others than the tolerated imbalance. */
  private boolean isSmallFill;

  private @Nullable Long filledAtNanos;
  private @Nullable Long selfFilledAtNanos;
  private int ownCopies;

  /** The segment whose copies are being separated; -1 if none. */
  private int separating = -1;

  SpreadDecisions(BalancerState state, SpreadSettings settings) {
    this.state = state;
    this.spreading = new Spreading(settings);
    this.near = new NearPrimaries(state);
  }

  /**
   * Finds the candidates of this decision.
   *
   * @param atRisk whether this node risks overload, and so also fills a node that a move has hurt
   */
  void observe(ProjectedCluster cluster, boolean atRisk) {
    ReportedCluster reported = cluster.reported;
    spreading.observe(cluster.input(), reported.topology, reported.nowNanos);
    SortedMap<Integer, Placement<NodeId>> steps =
        spreading.steps(
            cluster.input(),
            reported,
            atRisk
                ? cluster::refusalsUnderOverload
                : segment -> state.memory.refusedFill(segment, reported.nowMillis),
            reported.nowNanos);
    hasSteps = !steps.isEmpty();
    observeFilled(cluster);
    if (hasSteps) {
      filledAtNanos = reported.nowNanos;
      selfFilledAtNanos = spreading.isFilling(state.self) ? filledAtNanos : selfFilledAtNanos;
    }
    observeArrivals(cluster);
    fill = fills(steps, cluster);
    nearer = near.next(cluster);
    nearer.keySet().removeAll(steps.keySet());
    nearer.forEach((segment, node) -> fill.add(toNearMember(segment, node, cluster)));
    if (!state.pending.concern(separating)) {
      separating = -1;
    }
    // One at a time, since no copy is missing. A segment that fills a node may not need it.
    zone =
        separating >= 0
            ? List.of()
            : spreading
                .apart(
                    cluster.input(),
                    reported,
                    segment -> !cluster.isMoving(segment) && !steps.containsKey(segment),
                    state.memory::refusedBy)
                .map(step ->
                    List.of(
                        new Candidate(
                            Priority.ZONE,
                            decision(step.from(), step.to(), cluster),
                            sharedZone(step.from(), cluster.input()),
                            null)))
                .orElse(List.of());
  }

  /** Copies that the others have queued still arrive after this node's fill has paused or ended. */
  private void observeArrivals(ProjectedCluster cluster) {
    long nowNanos = cluster.reported.nowNanos;
    int copies = cluster.input().own().segments().size();
    if (copies > ownCopies && whileBeingFilled(nowNanos) != null) {
      selfFilledAtNanos = nowNanos;
    }
    ownCopies = copies;
  }

  private void observeFilled(ProjectedCluster cluster) {
    long nowNanos = cluster.reported.nowNanos;
    fillingAtNanos.values().removeIf(at -> nowNanos - at >= UnreportedMoves.REPORT_DELAY.toNanos());
    double filled = 0;
    double all = 0;
    for (Peer peer : cluster.input().peers()) {
      if (spreading.isFilling(peer.id())) {
        fillingAtNanos.put(peer.id(), nowNanos);
      }
      double size = Spreading.Strength.size(cluster.reported.report(peer.id()));
      all += size;
      filled += isBeingFilled(peer.id()) ? size : 0;
    }
    isSmallFill = filled > 0 && filled < state.policy.band() * all;
  }

  private List<Candidate> fills(
      SortedMap<Integer, Placement<NodeId>> steps, ProjectedCluster cluster) {
    List<Candidate> candidates = new ArrayList<>();
    TreeMap<NodeId, Reason> reasons = new TreeMap<>();
    steps.forEach((segment, to) -> {
      if (!cluster.isMoving(segment)
          && cluster.configuration(segment).primary().equals(state.self)) {
        PendingDecision decision = decision(cluster.configuration(segment), to, cluster);
        Reason reason =
            reasons.computeIfAbsent(decision.target(), node -> underfilled(node, cluster.input()));
        candidates.add(new Candidate(Priority.FILL, decision, reason, null));
      }
    });
    return candidates;
  }

  private Candidate toNearMember(int segment, NodeId node, ProjectedCluster cluster) {
    Configuration known = cluster.configuration(segment);
    Reason reason =
        new Reason(
            Kind.BALANCE,
            "Node %s reaches a majority in %s ms, and node %s in %s ms."
                .formatted(
                    state.self,
                    cluster.reported.report(state.self).health().majorityMillis(),
                    node,
                    Math.max(1, cluster.reported.report(node).health().majorityMillis())));
    return new Candidate(
        Priority.FILL,
        decision(known, new Placement<>(node, known.members()), cluster),
        reason,
        null);
  }

  private PendingDecision decision(
      Configuration from, Placement<NodeId> to, ProjectedCluster cluster) {
    return PendingDecision.of(
        state.self,
        from,
        to,
        MoveKind.SPREAD,
        cluster.input().bytes(from.segment()),
        cluster.reported.nowNanos);
  }

  List<Candidate> zoneCandidates() {
    return zone;
  }

  List<Candidate> fillCandidates() {
    return fill;
  }

  /** Logs the candidates that have started, with one entry for each filled node. */
  void started(List<Candidate> ranked, long nowMillis) {
    zone = List.of();
    fill = List.of();
    TreeMap<NodeId, List<Candidate>> fills = new TreeMap<>();
    for (Candidate each : ranked) {
      if (each.priority() == Priority.FILL) {
        fills.computeIfAbsent(each.decision().target(), node -> new ArrayList<>()).add(each);
      } else if (each.priority() == Priority.ZONE) {
        separating = each.segment();
        state.log.decided(
            separating,
            "has copies that share a zone: " + each.decision().text(),
            each.reason(),
            nowMillis);
      }
    }
    fills.forEach((node, all) ->
        state.log.decided(
            -1,
            nearer.containsKey(all.getFirst().segment())
                ? "passes " + all.size() + " primary roles to nearer node " + node
                : "moves " + all.size() + " segments to underfilled node " + node,
            all.getFirst().reason(),
            nowMillis));
  }

  boolean isBeingFilled(NodeId node) {
    return fillingAtNanos.containsKey(node);
  }

  /** Whether a node is being filled, or was so recently that load reports do not show it yet. */
  boolean isFilling(long nowNanos) {
    return whileFilling(nowNanos) != null;
  }

  /** Holds back balancing for that time, if the fill may remove an imbalance. */
  @Nullable Hold whileFillEvensOut(long nowNanos) {
    return isSmallFill ? null : whileFilling(nowNanos);
  }

  private @Nullable Hold whileFilling(long nowNanos) {
    return spreading.waits()
        ? Obstacle.FILLING.hold()
        : untilReported(Obstacle.FILLING, filledAtNanos, nowNanos);
  }

  /**
   * The same for this node. Its CPU then looks overloaded by compiling and copying, which pass, and
   * it would give back what it has just received.
   */
  @Nullable Hold whileBeingFilled(long nowNanos) {
    return spreading.isPaused(state.self)
        ? Obstacle.BEING_FILLED.hold()
        : untilReported(Obstacle.BEING_FILLED, selfFilledAtNanos, nowNanos);
  }

  /** The end is known only once the fill has had its last step. */
  private @Nullable Hold untilReported(Obstacle obstacle, @Nullable Long last, long nowNanos) {
    Hold hold =
        last == null
            ? null
            : obstacle.lasting(last + UnreportedMoves.REPORT_DELAY.toNanos() - nowNanos);
    return hold != null && hasSteps && Objects.equals(last, filledAtNanos) ? obstacle.hold() : hold;
  }

  /** Call it also while balancing is suspended. */
  void observeHealth(BalancerInput around) {
    spreading.observeHealth(around);
  }

  boolean hasTooFewNodes(BalancerInput around) {
    return spreading.hasTooFewNodes(around);
  }

  private static Reason underfilled(NodeId node, BalancerInput around) {
    Collection<Configuration> all = around.configurations().values();
    return new Reason(
        Kind.BALANCE,
        "Node %s has less than its share: it holds %s and leads %s of the %s segments."
            .formatted(
                node,
                all.stream().filter(each -> each.hasMember(node)).count(),
                all.stream().filter(each -> each.primary().equals(node)).count(),
                all.size()));
  }

  private static Reason sharedZone(Configuration segment, BalancerInput around) {
    long used =
        around.peers().stream()
            .filter(peer -> segment.hasMember(peer.id()))
            .map(Peer::zone)
            .distinct()
            .count();
    long zones = around.peers().stream().map(Peer::zone).distinct().count();
    return new Reason(
        Kind.REPAIR,
        "The segment's %s copies are in only %s of %s zones."
            .formatted(segment.members().size(), used, zones));
  }
}
