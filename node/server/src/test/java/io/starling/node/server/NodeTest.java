package io.starling.node.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.StatusReport;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.table.CommandTable;
import io.starling.node.settings.Setting;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/** What only whole nodes can show. */
class NodeTest {
  private static final ScanParams FEW = new ScanParams().count(10);

  @TempDir private Path data;

  @Test
  void whoJoinsTakesTheDefaultsOfTheClusterUnlessToldOtherwise() throws Exception {
    Map<Setting, String> founded =
        Map.of(Setting.REPLICAS, "1", Setting.WRITE_LEVEL, "all", Setting.READ_LEVEL, "one");
    try (RealNode first = RealNode.found(data.resolve("1"), founded);
        RealNode second = first.join(data.resolve("2"), Map.of(Setting.READ_LEVEL, "primary"));
        Jedis client = second.client()) {
      assertEquals(
          Map.of("replicas", "1", "write-level", "all", "read-level", "primary"),
          client.configGet("replicas", "write-level", "read-level"));
    }
  }

  /** The table cannot check this, since the server registers these implementations by name. */
  @Test
  void everyConnectionCommandOfTheTableHasAnImplementation() throws Exception {
    try (RealNode node = RealNode.found(data, Map.of(Setting.SEGMENTS, "1"))) {
      node.await(StatusReport::ready);
      for (Command command : CommandTable.byId()) {
        if (command.scope() instanceof ExecutionScope.ByConnection) {
          List<String> words = new ArrayList<>(List.of(command.name().split("\\|")));
          while (!command.accepts(words.size())) {
            words.add("x");
          }
          for (int port : List.of(node.port(), node.clusterPort())) {
            String reply = firstLineOfReply(port, String.join(" ", words));
            assertFalse(reply.startsWith("-ERR unknown command"), reply);
          }
        }
      }
    }
  }

  private static String firstLineOfReply(int port, String request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(RealNode.CLIENT_MILLIS);
      socket.getOutputStream().write((request + "\r\n").getBytes(US_ASCII));
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
          .readLine();
    }
  }

  /** All other tests run on the best that the machine offers. */
  @Test
  void aNodeWithoutIoUringWorksWithOneThatMayHaveIt() throws Exception {
    String value = "0123456789".repeat(100_000);
    try (RealNode first = RealNode.found(data.resolve("1"), Map.of(Setting.IO_URING, "never"));
        RealNode second = first.join(data.resolve("2"), Map.of());
        Jedis direct = first.client();
        Jedis forwarded = second.client()) {
      second.await(StatusReport::ready);
      forwarded.set("key", value);
      assertEquals(value, direct.get("key"));
      assertEquals(value, forwarded.get("key"));
    }
  }

  @Test
  void aNodeIsNotReadyWhileItStops() throws Exception {
    try (RealNode node = RealNode.found(data, Map.of());
        Jedis lingering = node.client()) {
      node.await(StatusReport::ready);
      assertEquals("PONG", lingering.ping());
      Thread stopping = Thread.ofPlatform().start(node::stop);
      node.awaitPage("/readyz", page -> page.contains("this node is stopping"));
      stopping.join();
    }
  }

  @Test
  void aScanGoesOnAtOtherPrimariesAndMissesNoKey() throws Exception {
    Map<Setting, String> atOnce = Map.of(Setting.WARM_UP, "0s");
    try (RealNode first = RealNode.found(data.resolve("1"), Map.of(Setting.SEGMENTS, "1"));
        RealNode second = first.join(data.resolve("2"), atOnce);
        RealNode third = first.join(data.resolve("3"), atOnce)) {
      String primary = third.awaitReady(3).segments().getFirst().primary();
      RealNode leading = isOf(first, primary) ? first : isOf(second, primary) ? second : third;
      RealNode asked = leading == third ? second : third;
      try (Jedis client = asked.client()) {
        Set<String> unseen = fill(client, 500);
        ScanResult<String> page = client.scan(ScanParams.SCAN_POINTER_START, FEW);
        page.getResult().forEach(unseen::remove);
        assertNotEquals(ScanParams.SCAN_POINTER_START, page.getCursor());
        leading.close();
        asked.await(now -> now.ready() && !now.segments().getFirst().primary().equals(primary));
        for (int steps = 0; !page.isCompleteIteration(); steps++) {
          assertTrue(steps < 10_000, "it does not end");
          page = client.scan(page.getCursor(), FEW);
          page.getResult().forEach(unseen::remove);
        }
        assertEquals(Set.of(), unseen);
      }
    }
  }

  private static boolean isOf(RealNode node, String id) throws InterruptedException {
    return node.await(any -> true).nodeId().equals(id);
  }

  private static Set<String> fill(Jedis client, int count) {
    Set<String> keys = new TreeSet<>();
    for (int i = 0; i < count; i++) {
      keys.add("key-" + i);
      assertEquals("OK", client.set("key-" + i, "v"));
    }
    return keys;
  }
}
