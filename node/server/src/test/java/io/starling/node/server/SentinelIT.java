package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.starling.node.settings.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

@Tag("long")
class SentinelIT {

  private static final String NAME = "mymaster";

  @TempDir private Path directory;

  @Test
  void clientsLeaveANodeBeforeItStopsAndTheLastOneDoesNotNameItself() throws Exception {
    try (RealNode first = RealNode.found(directory.resolve("1"), Map.of(Setting.SEGMENTS, "16"));
        RealNode second = first.join(directory.resolve("2"), Map.of());
        RealNode third = first.join(directory.resolve("3"), Map.of());
        RedisClient lettuce = RedisClient.create()) {
      List<RealNode> nodes = new ArrayList<>(List.of(first, second, third));
      for (RealNode node : nodes) {
        node.awaitReady(3);
      }
      // Once every node is named for some service, no name moves by itself.
      for (RealNode node : nodes) {
        RealNode.await(
            "a spread",
            () -> IntStream.range(0, 40).map(i -> namedPort(node, "app" + i)).distinct().count(),
            count -> count == 3);
      }
      int port = namedPort(first, NAME);
      RealNode named = nodes.stream().filter(node -> node.port() == port).findFirst().orElseThrow();
      nodes.remove(named);
      var data =
          lettuce
              .connect(
                  RedisURI.Builder.sentinel("127.0.0.1", nodes.getFirst().port(), NAME).build())
              .sync();
      data.set("key", "value");
      BlockingQueue<String> heard = subscribe(lettuce, named);

      named.stop();

      assertTrue(
          heard.stream().anyMatch(message -> message.startsWith(NAME + " 127.0.0.1 " + port + " ")),
          heard::toString);
      assertEquals("value", data.get("key"));
      RealNode.await(
          "agreement",
          () -> nodes.stream().map(node -> namedPort(node, NAME)).distinct().toList(),
          ports -> ports.size() == 1 && !ports.contains(port));

      nodes.getLast().close();

      RealNode.await("no node", () -> namedPort(nodes.getFirst(), NAME), found -> found == 0);
    }
  }

  @Test
  void aNodeNamesAMasterAsSoonAsItIsReady() throws Exception {
    RealNode stopped = RealNode.found(directory, Map.of(Setting.SEGMENTS, "16"));
    stopped.awaitPage("/readyz", page -> page.startsWith("ready"));
    stopped.stop();

    // Whether readiness comes first depends on the phases of two timers.
    for (int start = 0; start < 5; start++) {
      try (RealNode node = stopped.restart()) {
        node.awaitPage("/readyz", page -> page.startsWith("ready"));

        assertEquals(node.port(), namedPort(node, NAME));
      }
    }
  }

  private static BlockingQueue<String> subscribe(RedisClient lettuce, RealNode node) {
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    var connection = lettuce.connectPubSub(RedisURI.create("127.0.0.1", node.port()));
    connection.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(String channel, String message) {
            heard.add(message);
          }
        });
    connection.sync().subscribe("+switch-master");
    return heard;
  }

  /** 0 if it names none. */
  private static int namedPort(RealNode node, String name) {
    try (Jedis client = node.client()) {
      List<String> address = client.sentinelGetMasterAddrByName(name);
      return address == null ? 0 : Integer.parseInt(address.getLast());
    }
  }
}
