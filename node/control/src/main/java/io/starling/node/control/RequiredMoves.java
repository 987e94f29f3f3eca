package io.starling.node.control;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.placement.KnownSites;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The placements that replica count, zones and departures require, whatever the load. */
final class RequiredMoves {
  private final PlacementReconciler placement;
  private @Nullable Basis basis;
  private SortedMap<Integer, MigrationRequest> requests = Collections.emptySortedMap();

  private record Basis(
      List<SegmentSnapshot> segments,
      SortedMap<Integer, Placement<NodeId>> desired,
      List<NodeId> leaving) {}

  RequiredMoves(ControllerSettings settings, ControllerInput input) {
    this.placement = newPlacement(settings, input);
  }

  PlacementReconciler placement() {
    return placement;
  }

  /** The result of the last {@link #update}, by segment. */
  SortedMap<Integer, MigrationRequest> requests() {
    return requests;
  }

  /** Puts the required placement in place of each decision that would cost its segment a zone. */
  @SuppressWarnings("ReferenceEquality") // Without decisions, the balancer returns the same map.
  SortedMap<Integer, MigrationRequest> guarded(SortedMap<Integer, MigrationRequest> wanted) {
    if (wanted == requests) {
      return wanted;
    }
    TreeMap<Integer, MigrationRequest> allowed = new TreeMap<>(wanted);
    requests.forEach((segment, required) -> {
      MigrationRequest decision = wanted.getOrDefault(segment, required);
      if (decision.kind() != MoveKind.MANUAL
          && !placement
              .guard()
              .keepsZones(required.placement().members(), decision.placement().members())) {
        allowed.put(segment, required);
      }
    });
    return allowed;
  }

  /** Returns false if nothing that the placements depend on has changed. */
  boolean update(List<SegmentSnapshot> segments, List<Member> members, long nowNanos) {
    SortedMap<Integer, Placement<NodeId>> desired = placement.run(nowNanos);
    List<NodeId> leaving =
        members.stream()
            .map(Member::nodeId)
            .filter(node -> placement.leaveOf(node).isLeaving())
            .toList();
    Basis previous = basis;
    basis = new Basis(segments, desired, leaving);
    if (basis.equals(previous)) {
      return false;
    }
    TreeMap<Integer, MigrationRequest> required = new TreeMap<>();
    for (SegmentSnapshot segment : segments) {
      Configuration current = segment.configuration();
      Placement<NodeId> target = desired.get(current.segment());
      if (target != null) {
        MoveKind kind =
            leaving.stream().anyMatch(node -> isLeftBy(node, current, target))
                ? MoveKind.DRAIN
                : MoveKind.FILL;
        required.put(
            current.segment(),
            new MigrationRequest(
                withSuccessorInSync(target, segment, placement::leaveOf), kind, segment.bytes()));
      }
    }
    requests = required;
    return true;
  }

  /** An ailing primary may never bring a lagging member into sync, so it yields to one that is. */
  static Placement<NodeId> withSuccessorInSync(
      Placement<NodeId> target,
      SegmentSnapshot segment,
      Function<NodeId, NodeLifecycle> lifecycles) {
    Configuration current = segment.configuration();
    if (lifecycles.apply(current.primary()) != NodeLifecycle.YIELDS
        || target.primary().equals(current.primary())
        || !target.members().equals(current.members())
        || segment.equalMembers().contains(target.primary())) {
      return target;
    }
    return segment.equalMembers().stream()
        .filter(node -> !lifecycles.apply(node).isLeaving())
        .findFirst()
        .map(node -> new Placement<>(node, target.members()))
        .orElse(target);
  }

  /** A far or slow backup that stays does not turn a repair into a drain. */
  private boolean isLeftBy(NodeId leaving, Configuration current, Placement<NodeId> target) {
    return current.hasMember(leaving)
        && (!placement.leaveOf(leaving).isForHealth()
            || current.primary().equals(leaving)
            || !target.members().contains(leaving));
  }

  private static PlacementReconciler newPlacement(
      ControllerSettings settings, ControllerInput input) {
    KnownSites sites = new KnownSites();
    return new PlacementReconciler(
        settings.self(),
        settings.spread().replicas(),
        settings.grace(),
        settings.evacuation(),
        input.configurations(),
        input::members,
        node -> reportedLifecycle(node, input),
        input::restartTime,
        () -> sites.of(input.members(), input.statuses(), input.memoryLimit().refuses()));
  }

  private static NodeLifecycle reportedLifecycle(NodeId node, ControllerInput input) {
    if (input.isStopping(node)) {
      return NodeLifecycle.STOPS;
    }
    for (NodeStatus status : input.statuses()) {
      if (status.nodeId().equals(node)) {
        return status.report().leave();
      }
    }
    return NodeLifecycle.STAYS;
  }
}
