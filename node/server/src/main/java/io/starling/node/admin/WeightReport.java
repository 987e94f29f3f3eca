package io.starling.node.admin;

import io.starling.node.json.Json;
import java.io.IOException;
import java.util.Map;

/**
 * The response of {@code /api/weight}.
 *
 * @param weight 1 to 100, or 0 if the node wants no new connections
 * @param state starting, serving, draining, evacuating or stopping
 */
public record WeightReport(String clusterId, int weight, String state) {
  public String toJson() {
    return Json.write(this);
  }

  /**
   * @throws IOException if the text is not such a report
   */
  public static WeightReport parse(String json) throws IOException {
    Map<String, Object> fields = Json.readMap(json);
    if (fields != null
        && fields.get("clusterId") instanceof String cluster
        && fields.get("state") instanceof String state
        && fields.get("weight") instanceof Integer percent
        && percent >= 0
        && percent <= 100) {
      return new WeightReport(cluster, percent, state);
    }
    throw new IOException("the response is not a weight report");
  }
}
