package io.starling.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.StatusReport;
import io.starling.node.server.RealNode;
import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

class ChainsViewIT {
  @TempDir Path data;

  @Test
  void showsAPatternThatIsMarkupAsText() throws Exception {
    try (Browser browser = new Browser();
        RealNode node = RealNode.found(data, Map.of(Setting.KEY_PATTERNS, "photo:<img>"));
        Jedis client = node.client()) {
      node.await(StatusReport::ready);
      browser.open("http://" + node.admin() + "/", "chains");
      browser.await(
          "the chain",
          () -> {
            try (Pipeline pipeline = client.pipelined()) {
              for (int i = 0; i < 2_000; i++) {
                pipeline.get("photo:" + i);
                pipeline.get("likes:" + i);
              }
            }
            return browser.text("#view").contains("GET photo:<img>");
          });
      assertEquals(0, browser.count("main img"));
      browser.assertClean();
    }
  }
}
