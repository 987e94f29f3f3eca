package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** One node's admin port answers and acts for the whole cluster. */
@Tag("long")
class ClusterApiIT {

  @TempDir private Path data;

  private static String act(RealNode node, String action, Map<String, String> parameters)
      throws IOException {
    return new AdminClient(node.admin()).act(action, parameters, null);
  }

  private String metadata(String node) throws IOException {
    return Files.readString(data.resolve(node + "/metadata/metadata"), StandardCharsets.ISO_8859_1);
  }

  @Test
  void readsAndChangesOtherNodes() throws Exception {
    try (RealNode first = RealNode.found(data.resolve("1"), Map.of(Setting.SEGMENTS, "1"));
        RealNode second = first.join(data.resolve("2"), Map.of());
        RealNode third = first.join(data.resolve("3"), Map.of())) {
      act(first, "pause-moves", Map.of());
      String secondId = second.awaitReady(3).nodeId();
      third.awaitReady(3);
      assertTrue(act(third, "cluster/pause-moves", Map.of()).startsWith("applied on 3 of 3"));
      assertTrue(metadata("2").contains("PAUSED"));

      if (!third.awaitReady(3).segments().getFirst().primary().equals(secondId)) {
        act(third, "cluster/move", Map.of("segment", "0", "to", secondId));
      }
      third.await(status -> status.segments().getFirst().primary().equals(secondId));
      seesTheLoad(third, second, secondId);

      IOException refused =
          assertThrows(
              IOException.class, () -> act(third, "cluster/drain", Map.of("node", secondId)));
      assertTrue(refused.toString().contains("only 2 other nodes"), refused::toString);
      act(third, "cluster/drain", Map.of("node", secondId.substring(0, 8), "force", "true"));
      assertTrue(metadata("2").contains("EVACUATES"));
      third.awaitPage(
          "/api/cluster/decisions", page -> page.contains("is being drained by an operator"));

      // The seconds that the former primary recorded still count.
      third.await(status -> !status.segments().getFirst().primary().equals(secondId));
      third.awaitPage(
          "/api/cluster/history?step=second&segment=0",
          page -> page.matches(".*\"values\":\\[[^\\]]*[1-9].*"));
    }
  }

  private static void seesTheLoad(RealNode asked, RealNode primary, String primaryId)
      throws Exception {
    try (Jedis client = primary.client()) {
      asked.awaitAnswer(
          "cluster/hotkeys",
          Map.of(),
          keys -> {
            for (int i = 0; i < 50; i++) {
              client.get("popular");
            }
            return keys.contains("popular");
          });
    }
    asked.awaitPage("/api/cluster/segments", page -> page.matches(".*\"load\":\\[[1-9].*"));
    asked.awaitPage(
        "/api/cluster/overview",
        page -> page.split("\"failureRisk\":", -1).length == 4 && page.contains("\"wanted\":"));
    for (String scope : List.of("", "&segment=0", "&node=" + primaryId)) {
      asked.awaitPage(
          "/api/cluster/history?step=second" + scope,
          page -> page.contains("\"missing\":[]") && page.contains("\"expected\":["));
    }
  }

  @Test
  void rejectsInvalidRequests() throws Exception {
    try (RealNode node = RealNode.found(data, Map.of())) {
      for (String query :
          List.of("step=day", "segment=4", "segment=-1", "node=x", "node=x&segment=0")) {
        assertTrue(node.page("/api/cluster/history?" + query).startsWith("invalid request"), query);
      }
      for (String route : List.of("hotkeys", "move", "drain", "pause-moves", "resume-moves")) {
        assertEquals("method not allowed; use POST\n", node.page("/api/cluster/" + route));
      }
      assertThrows(IOException.class, () -> act(node, "cluster/drain", Map.of()));
    }
  }
}
