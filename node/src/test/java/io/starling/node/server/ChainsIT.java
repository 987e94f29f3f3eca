package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.operate.ChainsCommand;
import io.starling.node.settings.Setting;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** A chain at one node reaches the operator and the primary at another. */
@Tag("long")
class ChainsIT {
  @TempDir Path data;

  private static String chains(RealNode node, String option) {
    StringWriter out = new StringWriter();
    new CommandLine(new ChainsCommand())
        .setOut(new PrintWriter(out))
        .execute("--admin", node.admin().toString(), option);
    return out.toString();
  }

  /** With four segments, the tags b and a are in the segments 0 and 3. */
  private static void shop(Jedis client) {
    try (Pipeline pipeline = client.pipelined()) {
      for (int i = 0; i < 500; i++) {
        pipeline.get("{b}user:" + i);
        pipeline.exists("{a}cart:" + i);
      }
    }
  }

  @Test
  void thePrimaryLearnsWhatTheClientsOfAnotherNodeUseTogether() throws Exception {
    // The second node of a cluster holds no copies.
    try (RealNode primary = RealNode.found(data.resolve("1"), Map.of());
        RealNode entry =
            primary.join(data.resolve("2"), Map.of(Setting.KEY_PATTERNS, "{b}user:<id>"));
        Jedis client = entry.client()) {
      entry.await(status -> status.ready() && status.nodes().size() == 2);
      primary.awaitAnswer(
          "explain",
          Map.of("segment", "0"),
          text -> {
            shop(client);
            return text.contains("used together with segment 3, led by this node");
          });
      String text =
          RealNode.await(
              "the chain",
              () -> {
                shop(client);
                return chains(primary, "--limit=5").replaceAll(" +", " ");
              },
              seen -> seen.contains("GET {b}user:<id> EXISTS {a}cart:*"));
      assertTrue(text.contains("Related segments"), text);
      RealNode.await(
          "the JSON", () -> chains(entry, "--json"), json -> json.contains("\"firstPrimary\""));
      assertEquals("method not allowed; use POST\n", primary.page("/api/cluster/chains"));
    }
  }
}
