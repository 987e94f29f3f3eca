package io.starling.chaos.simulation.plans;

import io.starling.forecast.shed.ZoneRule;
import io.starling.node.admin.LoadReport;
import io.starling.node.admin.LoadReport.MoveTotals;
import io.starling.node.admin.LoadReport.ResourceReport;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.SegmentState;
import io.starling.node.admin.SegmentTotals;
import io.starling.node.admin.StatusReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a cluster tells of itself: nodes a, b, c and so on, and segments with copies on some of
 * them, the primary first.
 */
public final class FakeCluster {
  private static final int BYTES = 1_000_000;
  private static final int COPIES = 3;

  private final List<NodeReport> nodes = new ArrayList<>();
  private final List<SegmentReport> segments = new ArrayList<>();

  public static String id(String letter) {
    return letter.repeat(32);
  }

  public FakeCluster node(String letter, String zone, NodeHealth health) {
    List<ResourceReport> resources =
        List.of(
            new ResourceReport("memory", 3.0 * BYTES, 8.0 * BYTES, 0.375),
            new ResourceReport("disk", BYTES, 100.0 * BYTES, 0.01));
    LoadReport load =
        new LoadReport(resources, 0, 0, BYTES, 0, List.of(), MoveTotals.NONE, List.of(), List.of());
    nodes.add(
        new NodeReport(
            id(letter), "127.0.0.1", 1, 2, 3, 4, zone, health, 0, 3, 10, 3L * BYTES, 0, load));
    return this;
  }

  /** Nodes that are alive, each in a zone of its own. */
  FakeCluster nodes(String... letters) {
    for (String letter : letters) {
      node(letter, "zone-" + letter, NodeHealth.ALIVE);
    }
    return this;
  }

  public FakeCluster segment(String... letters) {
    segments.add(
        new SegmentReport(
            segments.size(),
            0,
            0,
            1,
            id(letters[0]),
            Arrays.stream(letters).map(FakeCluster::id).toList(),
            List.of(),
            SegmentState.OPEN));
    return this;
  }

  public StatusReport status() {
    return new StatusReport(
        "1.0",
        "0".repeat(32),
        nodes.getFirst().id(),
        true,
        List.of(),
        totals(),
        nodes,
        List.of(),
        segments);
  }

  private SegmentTotals totals() {
    TreeMap<String, String> zones = new TreeMap<>();
    nodes.forEach(node -> zones.put(node.id(), node.zone()));
    int lacking = 0;
    int crowded = 0;
    for (SegmentReport segment : segments) {
      List<String> live = segment.members().stream().filter(zones::containsKey).toList();
      int all = new TreeSet<>(zones.values()).size();
      lacking += live.size() < COPIES ? 1 : 0;
      crowded += ZoneRule.isCrowded(live.stream().map(zones::get).toList(), all) ? 1 : 0;
    }
    return new SegmentTotals(segments.size(), segments.size(), 0, lacking, 0, crowded);
  }

  /** A move as a person writes it. */
  static String move(int segment, String to) {
    return "{\"segment\": %d, \"to\": \"%s\"}".formatted(segment, to.repeat(8));
  }

  static String plan(String... moves) {
    return "{\"moves\": [" + String.join(", ", moves) + "]}";
  }
}
