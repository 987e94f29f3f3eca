package io.starling.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.GuardedProxy;
import io.starling.node.server.RealNode;
import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.json.Json;
import redis.clients.jedis.util.JedisClusterCRC16;

/** The list of segments is generated, because a node is slow to create this many. */
class SegmentMapIT {
  private static final int SEGMENTS = 16_384;
  private static final String SELECTED = "#segment-detail h2";

  @Test
  void staysUsableWithASegmentForEverySlot(@TempDir Path data) throws Exception {
    try (Browser browser = new Browser();
        RealNode node = RealNode.found(data, Map.of(Setting.REPLICAS, "1"));
        GuardedProxy proxy = new GuardedProxy(node.admin(), "a secret that is not used")) {
      proxy.replace("/api/cluster/segments", segmentsOnThreeNodes());
      browser.open(proxy.url(), "segments?segment=16383");
      browser.awaitText(SELECTED, "Segment 16383");
      assertTrue(browser.count("*") < 300, "segments must not be elements");
      assertTrue(browser.find("canvas").getSize().getHeight() < 800, "the map must fit a screen");

      browser
          .find("canvas")
          .sendKeys(Keys.ARROW_RIGHT, Keys.ARROW_LEFT, Keys.ARROW_LEFT, Keys.ENTER);
      assertEquals("Segment 16381", browser.text(SELECTED));

      browser.type("find", "16384", Keys.ENTER);
      browser.awaitText("#view [role=alert]", "from 0 to 16383");
      browser.type("find", "5462", Keys.ENTER);
      int nextCell = browser.find(".map-selection").getSize().getWidth() + 1;
      new Actions(browser.driver)
          .moveToElement(browser.find(".map-selection"), nextCell, 0)
          .perform();
      browser.awaitText(".tooltip", "Segment 5463 ");
      new Actions(browser.driver).click().perform();
      assertEquals("Segment 5463", browser.text(SELECTED));

      browser.choose("by", "key");
      for (String key : List.of("123456789", "a{user}b", "{}{x}", "{{a}}", "grüße")) {
        browser.type("find", key, Keys.ENTER);
        assertEquals("Segment " + JedisClusterCRC16.getSlot(key), browser.text(SELECTED), key);
      }

      browser.press("12345");
      browser.awaitText("#segment-detail", "5,000 commands/s");
      browser.awaitText("#segment-detail", "Primary\ncccccccc");
      browser.assertClean();
    }
  }

  private static String segmentsOnThreeNodes() {
    List<Integer> all = IntStream.range(0, SEGMENTS).boxed().toList();
    Map<String, Object> data =
        Map.of(
            "count",
            SEGMENTS,
            "nodes",
            List.of("a".repeat(32), "b".repeat(32), "c".repeat(32)),
            "primary",
            all.stream().map(segment -> segment * 3 / SEGMENTS).toList(),
            "members",
            all.stream().map(segment -> List.of(0, 1, 2)).toList(),
            "load",
            all.stream().map(segment -> segment == 12_345 ? 5_000 : segment % 997).toList(),
            "bytes",
            all,
            "closed",
            List.of(7));
    return new Json().toJson(Map.of("ageMillis", 0, "missing", List.of(), "data", data));
  }
}
