package io.starling.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.StatusReport;
import io.starling.node.server.RealNode;
import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Dimension;

class EventsViewIT {
  @Test
  void theTableFitsALaptopWindow(@TempDir Path data) throws Exception {
    try (Browser browser = new Browser();
        RealNode node = RealNode.found(data, Map.of(Setting.REPLICAS, "1"))) {
      node.await(StatusReport::ready);
      long from = System.currentTimeMillis() + Duration.ofMinutes(1_430).toMillis();
      new AdminClient(node.admin())
          .act(
              "event-add",
              Map.of(
                  "name",
                  "end-of-season-clearance-sale",
                  "from",
                  Long.toString(from),
                  "to",
                  Long.toString(from + 5_400_000),
                  "repeat",
                  "weekly",
                  "first-slot",
                  "10000"),
              null);
      browser.driver.manage().window().setSize(new Dimension(1300, 800));
      browser.open("http://" + node.admin() + "/", "events");
      browser.awaitText("tbody", "Remove");
      assertEquals(
          0L,
          browser.driver.executeScript(
              "return arguments[0].scrollWidth - arguments[0].clientWidth",
              browser.find(".table")));
      browser.assertClean();
    }
  }
}
