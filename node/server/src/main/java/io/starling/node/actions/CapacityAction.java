package io.starling.node.actions;

import io.starling.forecast.growth.SizeForecast;
import io.starling.gossip.status.GrowthReport;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.CapacityReport;
import io.starling.node.admin.CapacityReport.SegmentGrowth;
import io.starling.node.admin.ControlTurn;
import io.starling.node.admin.GrowthForecast;
import io.starling.node.control.capacity.GossipedGrowth;
import io.starling.node.control.capacity.GrowthMonitor;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;

/** {@code GET /api/capacity}. */
record CapacityAction(NodeId self, GrowthMonitor growth, ControlTurn turn) implements AdminAction {
  /** Bounds the time that one request takes from the control thread. */
  private static final int PAGE = 256;

  @Override
  public Outcome perform(Map<String, String> parameters) {
    String from = parameters.getOrDefault("from", "0");
    if (!from.matches("\\d{1,5}")) {
      throw new IllegalArgumentException("from must be a segment number");
    }
    return turn.of(_ -> report(Integer.parseInt(from))).perform(parameters);
  }

  private Outcome report(int from) {
    GrowthReport node = growth.report();
    if (node.equals(GrowthReport.NONE)) {
      return new Outcome.Refused("no forecast: the node is starting, or forecast-horizon is 0s");
    }
    List<Integer> segments = growth.segments().stream().filter(segment -> segment >= from).toList();
    return new Outcome.Done(
        new CapacityReport(
                self.toHex(),
                GrowthForecast.of(GossipedGrowth.decode(node.memory())),
                GrowthForecast.of(GossipedGrowth.decode(node.disk())),
                segments.stream().limit(PAGE).map(this::segment).toList(),
                segments.size() > PAGE ? segments.get(PAGE) : null)
            .toJson());
  }

  private SegmentGrowth segment(int segment) {
    SizeForecast size = growth.fit(segment).orElseThrow();
    return new SegmentGrowth(segment, (long) size.bytes(), GrowthForecast.Peak.of(size));
  }
}
