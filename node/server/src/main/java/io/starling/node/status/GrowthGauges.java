package io.starling.node.status;

import io.starling.forecast.capacity.Space;
import io.starling.gossip.status.GrowthReport;
import io.starling.node.control.capacity.GossipedGrowth;
import io.starling.node.control.capacity.GrowthMonitor;
import io.starling.node.metrics.NodeMetrics;
import java.util.SortedMap;
import java.util.TreeMap;

/** The capacity forecast of this node as metrics. */
public final class GrowthGauges {
  private GrowthGauges() {}

  public static void register(NodeMetrics metrics, GrowthMonitor growth) {
    metrics.gauges(
        "full.in.seconds",
        "Expected time until memory or disk is full and writes are refused; +Inf if not forecast.",
        "resource",
        () -> fullIn(growth.report(), 0));
    metrics.gauges(
        "full.in.earliest.seconds",
        "Start of the 90% interval of the time until memory or disk is full.",
        "resource",
        () -> fullIn(growth.report(), Space.INTERVAL));
  }

  private static SortedMap<String, Double> fullIn(GrowthReport report, double z) {
    SortedMap<String, Double> values = new TreeMap<>();
    values.put("memory", GossipedGrowth.decode(report.memory()).secondsUntilFull(z));
    values.put("disk", GossipedGrowth.decode(report.disk()).secondsUntilFull(z));
    return values;
  }
}
