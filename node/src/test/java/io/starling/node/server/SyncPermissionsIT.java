package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.StatusReport;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SyncPermissionsIT {
  @Test
  void passwordHashesGoOnlyToAUserWhoMayListThem(@TempDir Path data) throws Exception {
    try (RealNode node = RealNode.found(data, Map.of(Setting.SEGMENTS, "1"))) {
      node.await(StatusReport::ready);
      try (LineClient admin = new LineClient(node.port())) {
        admin.call("acl setuser dumper on >secret +sync +replconf");
        assertSyncStartsWith("$EOF:", node, "0");
        assertSyncStartsWith("-NOPERM", node, "1");
        admin.call("acl setuser dumper +acl|list");
        assertSyncStartsWith("$EOF:", node, "1");
      }
    }
  }

  private static void assertSyncStartsWith(String expected, RealNode node, String catalog)
      throws IOException {
    Endpoint endpoint =
        new Endpoint(new HostAndPort("127.0.0.1", node.port()), "dumper", "secret", null);
    try (RespClient client = RespClient.connect(endpoint, Duration.ofSeconds(10))) {
      client.call("REPLCONF", "catalog", catalog);
      client.send("SYNC");
      client.flush();
      String line = client.readLine();
      assertTrue(line.startsWith(expected), line);
    }
  }
}
