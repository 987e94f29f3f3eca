package io.starling.node.control.capacity;

import io.starling.forecast.capacity.CapacityPlan;
import io.starling.forecast.capacity.Space;
import io.starling.forecast.growth.SizeForecast;
import io.starling.forecast.shed.Resource;
import io.starling.node.text.Quantity;
import io.starling.node.text.TextTable;
import io.starling.storage.id.NodeId;
import java.util.Locale;

/** Capacity forecasts and plans in words. Thread-safe. */
public final class CapacityText {
  private CapacityText() {}

  /** A time, rounded to the precision of a forecast, such as {@code 3 h}. */
  public static String time(double seconds) {
    if (seconds < 120) {
      return Math.round(seconds) + " s";
    }
    if (seconds < 2 * 3_600) {
      return Math.round(seconds / 60) + " min";
    }
    return seconds < 2 * 86_400
        ? Math.round(seconds / 3_600) + " h"
        : Math.round(seconds / 86_400) + " days";
  }

  /** Why a node's copies leave or stay, with the probability that decides it. */
  public static String reason(NodeId node, CapacityPlan<NodeId> plan, double confidence) {
    String full =
        plan.fullSeconds() == 0
            ? "is full"
            : Double.isFinite(plan.fullSeconds())
                ? "is full in about " + time(plan.fullSeconds())
                : "may fill";
    String transfers =
        plan.transferSeconds() > 0 ? " Transfers need " + time(plan.transferSeconds()) + "." : "";
    String obstacle =
        switch (plan.state()) {
          case DUE, NOT_DUE -> "";
          case CLUSTER_FILLS -> " Moves would not help: the whole cluster is filling.";
          case NO_TARGET -> " No copy can move now to a node that would last longer.";
        };
    return String.format(
        Locale.ROOT,
        "%s on node %s %s.%s The probability that it is full within %s is %.1f%%; copies leave above %.1f%%.%s",
        plan.resource() == Resource.MEMORY ? "Memory" : "The disk",
        node,
        full,
        transfers,
        time(plan.horizonSeconds()),
        100 * plan.probability(),
        100 * (1 - confidence),
        obstacle);
  }

  /** A table of a size's forecast peaks with their intervals. */
  public static String table(SizeForecast size) {
    if (size.horizons().isEmpty()) {
      return "no growth is forecast\n";
    }
    TextTable table = new TextTable("<WITHIN", ">PEAK SIZE", "<90% INTERVAL");
    for (int at : size.horizons()) {
      table.row(
          time(at),
          peak(size, at, 0),
          peak(size, at, -Space.INTERVAL) + " to " + peak(size, at, Space.INTERVAL));
    }
    return table.toString();
  }

  private static String peak(SizeForecast size, int seconds, double z) {
    return Quantity.bytes((long) size.peak(seconds, z));
  }
}
