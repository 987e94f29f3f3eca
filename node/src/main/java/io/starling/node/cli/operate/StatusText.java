package io.starling.node.cli.operate;

import io.starling.node.admin.AwayReport;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.SegmentTotals;
import io.starling.node.admin.StatusReport;
import io.starling.node.admin.ZoneReport;
import io.starling.node.text.Quantity;
import io.starling.node.text.TextTable;
import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A status for people. */
public final class StatusText {
  private static final int SHORT_ID = 8;

  private StatusText() {}

  /**
   * All of it.
   *
   * @param columns that a line should keep within
   */
  static String of(StatusReport report, int columns) {
    StringBuilder out = new StringBuilder();
    out.append(
        "Cluster %s, seen from node %s (%s)%n"
            .formatted(report.clusterId(), shortened(report.nodeId()), report.version()));
    if (report.featureLevel() < FeatureLevel.LATEST) {
      out.append(
          "Feature level %d of %d: see `starling upgrade status`%n"
              .formatted(report.featureLevel(), FeatureLevel.LATEST));
    }
    if (!report.ready()) {
      out.append("Not ready: ").append(String.join("; ", report.obstacles())).append('\n');
    }
    for (StatusReport.RestoreReport restore : report.restores()) {
      out.append(
          "Restored from snapshots of different times at %s. %s.%n"
              .formatted(restore.at(), restore.cost()));
    }
    out.append('\n').append(nodes(report.nodes()));
    for (NodeReport node : report.nodes()) {
      node.troubles()
          .forEach(text -> out.append("Node %s: %s%n".formatted(shortened(node.id()), text)));
    }
    out.append(away(report.away()));
    out.append(MaintenanceText.of(report.maintenance()));
    out.append('\n').append(loads(report.nodes()));
    out.append(FillingText.of(report.nodes()));
    out.append('\n').append(totals(report.totals()));
    out.append(zones(report.zones()));
    for (StatusReport.InDoubtReport each : report.inDoubt()) {
      out.append(
          "Transaction %s locks keys of segment %d until segment %d serves again%n"
              .formatted(each.transaction(), each.segment(), each.anchor()));
    }
    out.append(PaceText.of(report.nodes()));
    String moves = MoveText.of(report.nodes().stream().map(NodeReport::load).toList(), columns);
    if (!moves.isEmpty()) {
      out.append('\n').append(moves);
    }
    if (!report.segments().isEmpty()) {
      out.append('\n').append(segments(report.segments()));
    }
    return out.toString();
  }

  private static String nodes(List<NodeReport> nodes) {
    TextTable table =
        new TextTable(
            "<NODE", "<ADDRESS", "<ZONE", "<HEALTH", ">PRIMARIES", ">COPIES", ">KEYS", ">MEMORY");
    for (NodeReport node : nodes) {
      table.row(
          shortened(node.id()),
          node.host() + ":" + node.port(),
          node.zone(),
          lower(node.health()),
          String.valueOf(node.primaries()),
          String.valueOf(node.copies()),
          String.valueOf(node.keys()),
          Quantity.bytes(node.memoryBytes()));
    }
    return table.withoutEmptyColumns().toString();
  }

  /** Nodes that are missed. */
  private static String away(List<AwayReport> away) {
    if (away.isEmpty()) {
      return "";
    }
    TextTable table =
        new TextTable("<DOWN", "<ADDRESS", ">FOR", ">COPIES", ">ONLY COPIES", "<REPLACED");
    for (AwayReport each : away) {
      long left = each.graceSeconds() - each.awaySeconds();
      table.row(
          shortened(each.id()),
          each.address(),
          each.awaySeconds() + " s",
          String.valueOf(each.copies()),
          String.valueOf(each.onlyCopies()),
          left > 0 ? "in " + left + " s" : "when capacity allows");
    }
    return "\n" + table + "To replace the copies now: starling forget NODE\n";
  }

  private static String loads(List<NodeReport> nodes) {
    TextTable table =
        new TextTable(
            "<NODE",
            ">OPS/S",
            ">P99 MS",
            ">LAG MS",
            ">CPU%",
            ">MEM%",
            ">DISK%",
            ">NET%",
            ">IO%",
            ">RESERVE",
            ">CPU% " + moment(nodes),
            "<LOOP%");
    for (NodeReport node : nodes) {
      table.row(
          shortened(node.id()),
          Quantity.count(node.operationsPerSecond()),
          millis(node.load().p99Millis()),
          millis(node.load().loopLagMillis()),
          percent(node, "cpu"),
          percent(node, "memory"),
          percent(node, "disk"),
          percent(node, "network"),
          node.load().capacity("disk-io") > 0 ? percent(node, "disk-io") : "",
          Quantity.bytes(node.load().reserveUsedBytes()),
          foreseen(node),
          loops(node));
    }
    return table.withoutEmptyColumns().toString();
  }

  /** When the nearest moment is that nodes look ahead to. */
  private static String moment(List<NodeReport> nodes) {
    return nodes.stream()
        .flatMap(node -> node.load().ahead().stream())
        .findFirst()
        .map(ahead -> "IN " + Quantity.time(ahead.seconds()).toUpperCase(Locale.ROOT))
        .orElse("");
  }

  private static String foreseen(NodeReport node) {
    double cores = node.load().capacity("cpu");
    return node.load().ahead().isEmpty() || cores <= 0
        ? ""
        : String.valueOf(Math.round(100 * node.load().ahead().getFirst().cpu() / cores));
  }

  /** Empty for a single loop, which the CPU column covers. */
  private static String loops(NodeReport node) {
    List<String> percents =
        node.load().loops().stream()
            .map(loop -> String.valueOf(Math.round(100 * loop.utilisation())))
            .toList();
    return percents.size() > 1 ? String.join(" ", percents) : "";
  }

  private static String millis(double millis) {
    return String.format(Locale.ROOT, "%.1f", millis);
  }

  private static String percent(NodeReport node, String resource) {
    return String.valueOf(Math.round(100 * node.load().utilisation(resource)));
  }

  private static String zones(List<ZoneReport> zones) {
    StringBuilder out = new StringBuilder();
    if (!zones.isEmpty()
        && zones.stream().allMatch(zone -> zone.segmentsClosed() == 0 && zone.cpuWithout() <= 1)) {
      out.append("The data and the present load would survive the loss of any one zone.\n");
    }
    zones.forEach(zone -> zone.warnings().forEach(text -> out.append(text).append('\n')));
    return out.toString();
  }

  private static String totals(SegmentTotals totals) {
    String crowded =
        totals.crowded() == 0
            ? ""
            : "%d segments have several copies in one zone while another zone has none%n"
                .formatted(totals.crowded());
    return "Segments: %d, open %d, without primary %d, under-replicated %d, unverified here %d%n"
            .formatted(
                totals.segments(),
                totals.open(),
                totals.withoutPrimary(),
                totals.underReplicated(),
                totals.unverified())
        + crowded;
  }

  private static String segments(List<SegmentReport> segments) {
    TextTable table =
        new TextTable(
            ">SEGMENT", "<SLOTS", ">EPOCH", "<STATE", "<PRIMARY", "<MEMBERS", "<LEARNERS");
    for (SegmentReport segment : segments) {
      table.row(
          String.valueOf(segment.segment()),
          segment.firstSlot() + "-" + segment.lastSlot(),
          String.valueOf(segment.epoch()),
          lower(segment.state()),
          shortened(segment.primary()),
          shortened(segment.members()),
          shortened(segment.learners()));
    }
    return table.toString();
  }

  private static String shortened(List<String> ids) {
    return ids.stream().map(StatusText::shortened).collect(Collectors.joining(" "));
  }

  public static String shortened(String id) {
    return id.substring(0, Math.min(SHORT_ID, id.length()));
  }

  private static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
