package io.starling.node.actions.cluster;

import io.starling.gossip.status.NodeStatus;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AwayReport;
import io.starling.node.admin.LoadReport.MoveReport;
import io.starling.node.admin.MaintenanceReport;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.ScaleReport;
import io.starling.node.admin.SegmentTotals;
import io.starling.node.admin.StatusReport;
import io.starling.node.admin.StatusSource;
import io.starling.node.admin.ZoneReport;
import io.starling.node.control.Controller;
import io.starling.node.json.Json;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The nodes, moves and scaling advice. These come from gossip; a node is asked only if it has more
 * moves than gossip carries.
 */
record Overview(StatusSource status, Controller controller, AdminAction scale, double threshold) {
  /** Per node. Running moves come first, then waiting ones, then those on probation. */
  private static final int MOVES_MAX = 1000;

  /** The data of {@code /api/cluster/overview}. */
  public record Report(
      String version,
      String clusterId,
      String nodeId,
      boolean ready,
      List<String> obstacles,
      double threshold,
      SegmentTotals totals,
      List<NodeRow> nodes,
      List<AwayReport> away,
      List<MaintenanceReport> maintenance,
      List<ZoneReport> zones,
      List<MoveReport> moves,
      @Nullable ScaleReport scale) {}

  /**
   * A live node. Risk and age are null until its first status arrives. The stall is null unless it
   * is overloaded and starts no move.
   */
  public record NodeRow(
      NodeReport status,
      @Nullable Double failureRisk,
      @Nullable Long ageMillis,
      @Nullable String stall) {}

  /** One node's moves. */
  public record Part(List<MoveReport> moves) {}

  Part localPart() {
    StatusReport report = status.report(false);
    return new Part(
        report.nodes().stream()
            .filter(node -> node.id().equals(report.nodeId()))
            .flatMap(node -> node.load().moves().stream())
            .limit(MOVES_MAX)
            .toList());
  }

  CompletableFuture<Snapshot> build(ClusterCalls calls) {
    StatusReport report = status.report(false);
    List<NodeId> truncated =
        report.nodes().stream()
            .filter(node -> !node.id().equals(report.nodeId()) && node.load().omitsMoves())
            .map(node -> NodeId.parse(node.id()))
            .toList();
    return calls
        .gather(truncated, PeerAction.MOVES, Map.of(), Part.class)
        .thenApply(replies -> Snapshot.of(merge(report, replies.parts()), replies.missing()));
  }

  private Report merge(StatusReport report, Map<NodeId, Part> parts) {
    List<MoveReport> moves = new ArrayList<>();
    for (NodeReport node : report.nodes()) {
      Part part = parts.getOrDefault(NodeId.parse(node.id()), new Part(node.load().moves()));
      part.moves().stream().limit(MOVES_MAX).forEach(moves::add);
    }
    return new Report(
        report.version(),
        report.clusterId(),
        report.nodeId(),
        report.ready(),
        report.obstacles(),
        threshold,
        report.totals(),
        report.nodes().stream().map(this::row).toList(),
        report.away(),
        report.maintenance(),
        report.zones(),
        moves,
        scale.perform(Map.of()) instanceof Done advice
            ? Json.readUnchecked(ScaleReport.class, advice.text())
            : null);
  }

  private NodeRow row(NodeReport node) {
    NodeId id = NodeId.parse(node.id());
    Optional<NodeStatus> gossiped =
        controller.input().statuses().stream().filter(each -> each.nodeId().equals(id)).findFirst();
    return new NodeRow(
        node.withLoad(node.load().withoutMoves()),
            gossiped.map(each -> (double) each.report().health().risk()).orElse(null),
        controller.balancer().statusAge(id, System.nanoTime()).map(Duration::toMillis).orElse(null),
            gossiped
                .map(each -> each.report().load().outlook().stall())
                .filter(reason -> !reason.isEmpty())
                .orElse(null));
  }
}
