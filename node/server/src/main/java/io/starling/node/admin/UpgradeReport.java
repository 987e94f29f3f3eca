package io.starling.node.admin;

import io.starling.node.json.Json;
import java.io.IOException;
import java.util.List;

/**
 * The answer of the upgrade routes.
 *
 * @param level the lowest feature level of any segment
 * @param target the level that finalizing leads to
 * @param segmentsAtTarget how many segments have switched
 * @param segmentsChecked how many have switched, or are known to hold no reserved key
 * @param obstacles what an operator must resolve before finalizing can complete
 */
public record UpgradeReport(
    int level,
    int target,
    int segments,
    int segmentsAtTarget,
    int segmentsChecked,
    List<NodeLevels> nodes,
    List<String> obstacles) {
  public static final String STATUS = "cluster/upgrade";
  public static final String FINALIZE = "cluster/upgrade-finalize";

  /** The level that a node is at and the highest that it supports; 0 if unknown. */
  public record NodeLevels(String id, int level, int supported) {}

  public static UpgradeReport read(String json) throws IOException {
    return Json.read(UpgradeReport.class, json);
  }

  public String toJson() {
    return Json.write(this);
  }

  /** Whether the cluster is known to be past the point of no return. */
  public boolean begun() {
    return segmentsAtTarget > 0 || nodes.stream().anyMatch(node -> node.level() >= target);
  }

  /** Whether every segment and every node that answers is at the target. */
  public boolean complete() {
    return segmentsAtTarget == segments
        && nodes.stream().allMatch(node -> node.level() == 0 || node.level() >= target);
  }
}
