package io.starling.node.scaling;

import io.starling.forecast.scaling.DemandHistory;
import io.starling.forecast.scaling.DemandHistory.Grid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The whole cluster's requests per second in consecutive steps: one {@code demand-import} call. */
public record RequestRates(Grid grid, long fromMillis, List<Float> perSecond) {
  /** As many as fit into the body of an admin request. */
  public static final int STEPS_MAX = 7_200;

  public RequestRates {
    if (fromMillis < 0
        || perSecond.size() > STEPS_MAX
        || !perSecond.stream().allMatch(rate -> rate >= 0 && Float.isFinite(rate))) {
      throw new IllegalArgumentException(
          "expected a time after 1970 and at most " + STEPS_MAX + " finite rates of 0 or more");
    }
    perSecond = List.copyOf(perSecond);
  }

  public SortedMap<String, String> toParameters() {
    ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * perSecond.size());
    perSecond.forEach(bytes::putFloat);
    SortedMap<String, String> parameters = new TreeMap<>();
    parameters.put("step", Long.toString(grid.stepMillis()));
    parameters.put("from", Long.toString(fromMillis));
    parameters.put("rates", Base64.getEncoder().encodeToString(bytes.array()));
    return parameters;
  }

  /**
   * Reads the result of {@link #toParameters}.
   *
   * @throws IllegalArgumentException if a parameter is missing or malformed
   */
  public static RequestRates parse(Map<String, String> parameters) {
    Grid grid =
        DemandHistory.GRIDS.stream()
            .filter(each -> Long.toString(each.stepMillis()).equals(parameters.get("step")))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("step must be 5000 or 60000"));
    String from = parameters.getOrDefault("from", "");
    if (!from.matches("\\d{1,18}")) {
      throw new IllegalArgumentException("from must be a time in Unix milliseconds");
    }
    ByteBuffer bytes =
        ByteBuffer.wrap(Base64.getDecoder().decode(parameters.getOrDefault("rates", "")));
    if (!bytes.hasRemaining() || bytes.remaining() % Float.BYTES != 0) {
      throw new IllegalArgumentException("rates must be 32-bit floats in Base64");
    }
    List<Float> rates = new ArrayList<>();
    while (bytes.hasRemaining()) {
      rates.add(bytes.getFloat());
    }
    return new RequestRates(grid, Long.parseLong(from), rates);
  }
}
