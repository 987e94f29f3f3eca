package io.starling.node.control.capacity;

import io.starling.forecast.capacity.NodeSpace;
import io.starling.forecast.capacity.Space;
import io.starling.forecast.growth.SizeForecast;
import io.starling.gossip.status.Growth;
import io.starling.gossip.status.GrowthReport;
import io.starling.gossip.status.LoadReport;
import java.util.List;

/** Converts capacity forecasts to and from their gossiped form. Thread-safe. */
public final class GossipedGrowth {
  private GossipedGrowth() {}

  static Growth encode(SizeForecast use, long limitBytes) {
    return new Growth(
        (long) use.bytes(),
        limitBytes,
        use.horizons().stream().map(at -> (float) use.growth(at)).toList(),
        use.horizons().stream().map(at -> (float) use.deviation(at)).toList());
  }

  public static Space decode(Growth growth) {
    return space(
        new SizeForecast(
            (double) growth.usedBytes(), doubles(growth.expected()), doubles(growth.deviations())),
        (double) growth.limitBytes());
  }

  /** A node that sends no forecast is taken to stay as full as it is. */
  public static NodeSpace of(LoadReport load, boolean memoryCounts) {
    if (load.growth().equals(GrowthReport.NONE)) {
      return new NodeSpace(
          space(
              SizeForecast.constant(load.used().memory()),
              memoryCounts ? load.capacity().memory() : 0),
          space(SizeForecast.constant(load.used().disk()), load.capacity().disk()));
    }
    return new NodeSpace(decode(load.growth().memory()), decode(load.growth().disk()));
  }

  private static Space space(SizeForecast use, double limitBytes) {
    return new Space(use, limitBytes > 0 ? limitBytes : Double.POSITIVE_INFINITY);
  }

  private static double[] doubles(List<Float> values) {
    return values.stream().mapToDouble(Float::doubleValue).toArray();
  }
}
