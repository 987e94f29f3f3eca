package io.starling.node.admin;

import io.starling.node.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET /api/capacity}: the growth forecasts of one node and its copies.
 *
 * @param next the {@code from} parameter for the following segments; null if there are none
 */
public record CapacityReport(
    String node,
    GrowthForecast memory,
    GrowthForecast disk,
    List<SegmentGrowth> segments,
    @Nullable Integer next) {
  /** The size of one copy. {@code ahead} is empty if it does not grow. */
  public record SegmentGrowth(int segment, long bytes, List<GrowthForecast.Peak> ahead) {}

  public String toJson() {
    return Json.write(this);
  }
}
