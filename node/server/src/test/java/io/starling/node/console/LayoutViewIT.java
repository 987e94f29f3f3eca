package io.starling.node.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.StatusReport;
import io.starling.node.server.RealNode;
import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LayoutViewIT {
  @TempDir Path data;

  @Test
  void showsAPrefixThatIsMarkupAsText() throws Exception {
    try (Browser browser = new Browser();
        RealNode node = RealNode.found(data, Map.of(Setting.SEGMENTS, "4"))) {
      node.await(StatusReport::ready);
      new AdminClient(node.admin()).act("cluster/group-add", Map.of("prefix", "photo:<img>"), null);
      browser.open("http://" + node.admin() + "/", "layout");

      browser.await(
          "the group",
          () -> browser.text("#view").contains("Finished: group 'photo:<img>' in segment 3"));

      assertEquals(0, browser.count("main img"));
      browser.assertClean();
    }
  }
}
