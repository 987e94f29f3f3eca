package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.cli.operate.DimensionsCommand;
import io.starling.node.dimensions.EventSchedule;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;

/** Key dimensions on whole nodes, from a client's keys to the command's output. */
@Tag("long")
class DimensionsIT {
  private static final Map<Setting, String> SETTINGS =
      Map.of(Setting.KEY_PATTERNS, "tenant:<tenant>:*", Setting.LEASE, "2s");
  private static final String VALUE = "\\x1b[2J<b>";

  @TempDir private Path data;

  private static String dimensions(RealNode node) {
    StringWriter out = new StringWriter();
    new CommandLine(new DimensionsCommand())
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(out))
        .execute("--admin", node.admin().toString());
    return out.toString();
  }

  private static String act(RealNode node, String action, Map<String, String> parameters)
      throws IOException {
    return new AdminClient(node.admin()).act(action, parameters, null);
  }

  private static Map<String, String> event(String dimension) {
    long from = System.currentTimeMillis() + 600_000;
    return Map.of(
        "name",
        "sale",
        "from",
        "" + from,
        "to",
        "" + (from + 1_000),
        "factor",
        "3",
        "dimension",
        dimension);
  }

  @Test
  void reportsAValueAsTextAndTranslatesItsEvent() throws Exception {
    try (RealNode first = RealNode.found(data.resolve("1"), SETTINGS);
        RealNode second = first.join(data.resolve("2"), SETTINGS);
        Jedis client = first.client()) {
      act(second, "dimension-event-add", event("tenant=" + VALUE));
      second.await(status -> status.ready());
      String text =
          RealNode.await(
              "the value's load and segments",
              () -> {
                IntStream.range(0, 100).forEach(i -> client.get("tenant:\u001b[2J<b>:" + i));
                return dimensions(second);
              },
              shown -> shown.contains("Event: tenant=" + VALUE) && shown.contains(" 100% "));
      assertFalse(text.contains("\u001b"));
      assertTrue(act(second, "events", Map.of()).contains("\"dimension\":\"tenant="));
      try (RealNode third = first.join(data.resolve("3"), Map.of(Setting.KEY_PATTERNS, "other"))) {
        assertTrue(dimensions(third).startsWith("No dimensions"));
        RealNode.await(
            "the warning",
            () -> dimensions(first),
            shown -> shown.contains("has other key-patterns: other"));
      }
    }
    assertTrue(
        Files.readString(data.resolve("2/dimensions"), StandardCharsets.ISO_8859_1)
            .contains(VALUE));
  }

  @Test
  void startsWithADamagedFileAndRejectsInvalidRequests() throws Exception {
    RealNode stopped = RealNode.found(data, SETTINGS);
    stopped.close();
    Files.writeString(data.resolve("dimensions"), "not a history file");
    try (RealNode node = RealNode.found(data, SETTINGS)) {
      assertTrue(dimensions(node).startsWith("tenant: 0"));
      for (String route : List.of("dimensions", "dimension-history")) {
        assertEquals("method not allowed; use POST\n", node.page("/api/cluster/" + route));
      }
      assertRefused("from 1 to 64", node, "cluster/dimensions", Map.of("limit", "x"));
      assertRefused("define tenant", node, "dimension-event-add", event("shop=1"));
      assertRefused("NAME=VALUE", node, "dimension-event-add", event("tenant="));
      assertRefused("use dimension-event-add", node, "event-add", event("tenant=1"));
      for (int i = 0; i < EventSchedule.PINNED_MAX; i++) {
        act(node, "dimension-event-add", event("tenant=" + i));
      }
      assertRefused("at most 32 values", node, "dimension-event-add", event("tenant=more"));
    }
  }

  private static void assertRefused(
      String reason, RealNode node, String action, Map<String, String> parameters) {
    String error = assertThrows(IOException.class, () -> act(node, action, parameters)).toString();
    assertTrue(error.contains(reason), error);
  }
}
