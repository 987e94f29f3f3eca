package io.starling.node.control.balance;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.balance.Reason.Kind;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.events.MaintenanceWindow;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs the moves that placement requires: repairs, drains, evacuations and shutdowns. Segments that
 * start to move in one round for one cause share an entry, so that a drain does not flood the log.
 */
public final class PlacementLog {
  private final NodeId self;
  private final int replicas;
  private final DecisionLog log;
  private final PlacementReconciler placement;
  private final KnownConfigurations configurations;
  private final Supplier<List<NodeStatus>> statuses;
  private final Function<NodeId, Optional<MaintenanceWindow>> maintenance;
  private SortedMap<Integer, Cause> logged = new TreeMap<>();

  /**
   * @param node the member that gives up its copy or role; null if the number of copies is the
   *     cause
   * @param copies the number of members, if that is the cause
   */
  private record Cause(Kind kind, @Nullable NodeId node, int copies) {}

  public PlacementLog(
      NodeId self,
      int replicas,
      DecisionLog log,
      PlacementReconciler placement,
      KnownConfigurations configurations,
      Supplier<List<NodeStatus>> statuses,
      Function<NodeId, Optional<MaintenanceWindow>> maintenance) {
    this.self = self;
    this.replicas = replicas;
    this.log = log;
    this.placement = placement;
    this.configurations = configurations;
    this.statuses = statuses;
    this.maintenance = maintenance;
  }

  /**
   * Logs what is newly required of the segments that this node leads.
   *
   * @param segments read before {@code required} was computed
   */
  public void observe(
      List<SegmentSnapshot> segments,
      SortedMap<Integer, MigrationRequest> required,
      long nowMillis) {
    SortedMap<Integer, Cause> moving = new TreeMap<>();
    Map<Cause, List<Integer>> started = new LinkedHashMap<>();
    for (SegmentSnapshot snapshot : segments) {
      Configuration current = snapshot.configuration();
      int segment = current.segment();
      MigrationRequest request = current.primary().equals(self) ? required.get(segment) : null;
      if (request == null || isAt(current, request.placement())) {
        continue;
      }
      // An outdated snapshot cannot be compared with the target.
      Cause cause =
          current.equals(configurations.of(segment))
              ? cause(current, request.placement())
              : logged.get(segment);
      if (cause != null) {
        moving.put(segment, cause);
        if (!cause.equals(logged.get(segment))) {
          started.computeIfAbsent(cause, _ -> new ArrayList<>()).add(segment);
        }
      }
    }
    logged = moving;
    started.forEach((cause, numbers) ->
        log.decided(
            numbers.size() == 1 ? numbers.getFirst() : -1,
            action(cause, numbers.size()),
            new Reason(cause.kind(), sentence(cause)),
            nowMillis));
  }

  private static boolean isAt(Configuration current, Placement<NodeId> target) {
    return current.primary().equals(target.primary()) && current.members().equals(target.members());
  }

  /** Null if the members stay and none of them is leaving. */
  private @Nullable Cause cause(Configuration current, Placement<NodeId> target) {
    for (NodeId member : current.members()) {
      boolean relieved =
          !target.members().contains(member)
              || (member.equals(self) && !target.primary().equals(self));
      Kind kind = relieved ? departure(member) : null;
      if (kind != null) {
        return new Cause(kind, member, 0);
      }
    }
    return current.members().equals(target.members())
        ? null
        : new Cause(Kind.REPAIR, null, current.members().size());
  }

  private @Nullable Kind departure(NodeId member) {
    if (placement.away().containsKey(member)) {
      return Kind.REPAIR;
    }
    if (maintenance.apply(member).isPresent()) {
      return Kind.MAINTENANCE;
    }
    return switch (placement.leaveOf(member)) {
      case STAYS -> null;
      case STOPS -> Kind.SHUTDOWN;
      case AILS, YIELDS -> Kind.EVACUATION;
      case DRAINS, EVACUATES -> Kind.DRAIN;
    };
  }

  private static String action(Cause cause, int count) {
    String segments = count == 1 ? "the segment" : count + " segments";
    return cause.node() == null
        ? "replicates " + segments
        : "moves " + segments + " off node " + cause.node();
  }

  private String sentence(Cause cause) {
    NodeId node = cause.node();
    if (node == null) {
      return "The replica count is " + cause.copies() + " and should be " + replicas + ".";
    }
    if (cause.kind() == Kind.MAINTENANCE) {
      return "Node %s has a maintenance window from %s."
          .formatted(
              node, Instant.ofEpochMilli(maintenance.apply(node).orElseThrow().fromMillis()));
    }
    if (cause.kind() == Kind.EVACUATION) {
      return "Node " + node + " is predicted to fail" + risk(node) + ".";
    }
    String state =
        cause.kind() == Kind.REPAIR
            ? "has been down for " + Reason.time(placement.away().getOrDefault(node, Duration.ZERO))
            : cause.kind() == Kind.DRAIN ? "is being drained by an operator" : "is shutting down";
    return "Node %s %s, with %s copies and %s primary roles still assigned to it."
        .formatted(node, state, configurations.copiesOf(node), configurations.primariesOf(node));
  }

  private String risk(NodeId node) {
    return statuses.get().stream()
        .filter(status -> status.nodeId().equals(node))
        .map(status ->
            ", with a risk of " + Reason.percent(status.report().health().risk()) + " within a day")
        .findFirst()
        .orElse("");
  }
}
