package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.chaos.distribution.Sandbox.Host;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What every deployment of three nodes must achieve. */
final class ClusterChecks {
  private static final ObjectMapper JSON = new ObjectMapper();

  private ClusterChecks() {}

  static boolean isReplicated(String statusJson) throws IOException {
    JsonNode status = JSON.readTree(statusJson);
    return status.required("ready").asBoolean()
        && status.required("nodes").size() == 3
        && status.requiredAt("/totals/underReplicated").asInt() == 0;
  }

  static void awaitReplicated(Sandbox sandbox, List<Host> hosts, int adminPort) throws Exception {
    for (Host host : hosts) {
      host.child()
          .await(
              "three copies",
              () -> {
                Child status = sandbox.get(host, adminPort, "/api/status");
                return status.succeeds() && isReplicated(status.output());
              });
    }
  }

  /** Sets a key to {@code value} through one node and reads it through all. */
  static void assertServesAWrite(Sandbox sandbox, List<Host> hosts, int port, String key)
      throws Exception {
    assertEquals("OK", sandbox.redis(hosts.getFirst(), port, "SET", key, "value"));
    for (Host host : hosts) {
      assertEquals("value", sandbox.redis(host, port, "GET", key));
    }
  }
}
