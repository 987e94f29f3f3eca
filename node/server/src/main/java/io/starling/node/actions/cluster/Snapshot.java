package io.starling.node.actions.cluster;

import io.starling.node.actions.cluster.ClusterCalls.Missing;
import io.starling.node.json.Json;
import java.util.List;

/** A report, encoded once for all its readers. */
record Snapshot(String dataJson, String missingJson) {
  static Snapshot of(Object data, List<Missing> missing) {
    return new Snapshot(Json.write(data), Json.write(missing));
  }

  String toJson(long nowMillis, long ageMillis) {
    return "{\"nowMillis\":"
        + nowMillis
        + ",\"ageMillis\":"
        + ageMillis
        + ",\"missing\":"
        + missingJson
        + ",\"data\":"
        + dataJson
        + "}";
  }
}
