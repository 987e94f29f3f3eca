package io.starling.node.admin;

import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.Objects;

/**
 * The shape of {@code /api/status}: the cluster as one node sees it.
 *
 * @param version of the software of the node that was asked
 * @param clusterId 32 hexadecimal digits
 * @param nodeId of the node that was asked, 32 hexadecimal digits
 * @param ready whether that node is ready; {@code obstacles} says why not
 * @param obstacles empty if it is ready
 * @param totals over all segments
 * @param nodes every node known, by id
 * @param away nodes that are missed: members of segments that are not there
 * @param segments every segment in order, or nothing if it was not asked for
 * @param maintenance the nodes with a window in the next week; older nodes omit it
 * @param featureLevel the lowest of any segment; older nodes omit it
 * @param inDoubt of the segments that the node leads; older nodes omit it
 * @param restores the restore from snapshots of the last day, if any; older nodes omit it
 * @param zones empty unless there are several; older nodes omit it
 */
public record StatusReport(
    String version,
    String clusterId,
    String nodeId,
    boolean ready,
    List<String> obstacles,
    SegmentTotals totals,
    List<NodeReport> nodes,
    List<AwayReport> away,
    List<SegmentReport> segments,
    List<MaintenanceReport> maintenance,
    Integer featureLevel,
    List<InDoubtReport> inDoubt,
    List<RestoreReport> restores,
    List<ZoneReport> zones) {

  /**
   * @param at when it was last noticed, in ISO 8601
   * @param nodes that have noticed it
   * @param cost what the data may lack, in words
   */
  public record RestoreReport(String at, List<String> nodes, String cost) {}

  /** A transaction that keeps keys of {@code segment} locked until {@code anchor} serves again. */
  public record InDoubtReport(String transaction, int segment, int anchor) {}

  public StatusReport {
    obstacles = List.copyOf(obstacles);
    nodes = List.copyOf(nodes);
    away = List.copyOf(away);
    segments = List.copyOf(segments);
    maintenance = maintenance == null ? List.of() : List.copyOf(maintenance);
    inDoubt = inDoubt == null ? List.of() : List.copyOf(inDoubt);
    restores = restores == null ? List.of() : List.copyOf(restores);
    zones = zones == null ? List.of() : List.copyOf(zones);
    featureLevel = Objects.requireNonNullElse(featureLevel, FeatureLevel.STRINGS);
  }

  /** A report at the latest feature level, without maintenance windows. */
  public StatusReport(
      String version,
      String clusterId,
      String nodeId,
      boolean ready,
      List<String> obstacles,
      SegmentTotals totals,
      List<NodeReport> nodes,
      List<AwayReport> away,
      List<SegmentReport> segments) {
    this(
        version,
        clusterId,
        nodeId,
        ready,
        obstacles,
        totals,
        nodes,
        away,
        segments,
        List.of(),
        FeatureLevel.LATEST,
        List.of(),
        List.of(),
        List.of());
  }

  /** The same with other words of nodes and segments. */
  public StatusReport with(List<NodeReport> otherNodes, List<SegmentReport> otherSegments) {
    return new StatusReport(
        version,
        clusterId,
        nodeId,
        ready,
        obstacles,
        totals,
        otherNodes,
        away,
        otherSegments,
        maintenance,
        featureLevel,
        inDoubt,
        restores,
        zones);
  }

  public StatusReport withInDoubt(List<InDoubtReport> all) {
    return new StatusReport(
        version,
        clusterId,
        nodeId,
        ready,
        obstacles,
        totals,
        nodes,
        away,
        segments,
        maintenance,
        featureLevel,
        all,
        restores,
        zones);
  }
}
