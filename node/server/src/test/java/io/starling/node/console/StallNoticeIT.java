package io.starling.node.console;

import io.starling.node.admin.StatusReport;
import io.starling.node.server.RealNode;
import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

class StallNoticeIT {
  @Test
  void theOverviewSaysWhyAnOverloadedNodeMovesNothing(@TempDir Path data) throws Exception {
    try (Browser browser = new Browser();
        RealNode node = RealNode.found(data, Map.of(Setting.CAPACITY, "network=10000"))) {
      String id = node.await(StatusReport::ready).nodeId().substring(0, 8);
      browser.open("http://" + node.admin() + "/", "overview");
      String notice = "Node " + id + " is overloaded and starts no move: balancing is suspended";
      try (Jedis client = node.client()) {
        browser.await(
            notice,
            () ->
                client.set("key", "x".repeat(50_000)).equals("OK")
                    && browser.text("#view").contains(notice));
      }
      browser.assertClean();
    }
  }
}
