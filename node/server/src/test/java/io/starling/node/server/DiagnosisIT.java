package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** What an operator finds on two nodes with one copy, so that one of them forwards. */
class DiagnosisIT {
  private static final List<RealNode> NODES = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    Map<Setting, String> settings =
        Map.of(Setting.LOOPS, "2", Setting.SEGMENTS, "4", Setting.REPLICAS, "1");
    NODES.add(RealNode.found(directory.resolve("0"), settings));
    NODES.add(NODES.getFirst().join(directory.resolve("1"), settings));
    for (RealNode node : NODES) {
      node.awaitReady(2);
    }
    try (Jedis redis = NODES.getFirst().client()) {
      redis.zadd(
          "board",
          IntStream.range(0, 20_000).boxed().collect(Collectors.toMap(i -> "m" + i, i -> 1.0 * i)));
    }
  }

  @AfterAll
  static void stop() {
    NODES.forEach(RealNode::close);
  }

  private static long number(String text, String before) {
    Matcher found = Pattern.compile(before + "(\\d+)").matcher(text);
    assertTrue(found.find(), before + " in " + text);
    return Long.parseLong(found.group(1));
  }

  @ParameterizedTest
  @CsvSource({
    "zrange,zrange board 0 -1",
    "zrange,multi;get {board}a;zrange board 0 -1;exec",
    "zunion,zunion 3 board b c",
    "eval,'eval \"for i=1,300000 do end\" 1 board'"
  })
  void theExpensiveCommandGetsTheTimeAndNotTheOneBehindIt(String name, String lines)
      throws IOException {
    for (RealNode node : NODES) {
      try (LineClient client = new LineClient(node.port())) {
        client.call("config set slowlog-log-slower-than 200", "config resetstat", "slowlog reset");
        client.call((lines + ";get {board}a").split(";", -1));

        String log = client.call("slowlog get");
        assertTrue(log.contains(" " + name + " "), log);
        assertFalse(log.contains("get {board}a"), log);
        String statistics = client.call("info commandstats");
        assertTrue(number(statistics, "cmdstat_" + name + ":calls=1,usec=") >= 200, statistics);
        assertTrue(number(statistics, "cmdstat_get:calls=.,usec=") < 10, statistics);
      }
    }
  }

  @Test
  void clientListShowsTrafficAndUnreadOutput() throws Exception {
    int port = NODES.getFirst().port();
    try (LineClient stuck = new LineClient(port);
        LineClient other = new LineClient(port);
        Jedis publisher = NODES.getFirst().client()) {
      stuck.call("client setname stuck", "subscribe news");
      for (int i = 0; i < 200; i++) {
        publisher.publish("news", "n".repeat(100_000));
      }

      String line = other.call("client list name stuck");
      assertTrue(number(line, "omem=") > 1_000_000, line);
      assertTrue(number(line, "tot-mem=") >= number(line, "omem="), line);
      assertEquals(2, number(line, "tot-cmds="));
      assertEquals(38, number(line, "tot-net-in="));
      assertTrue(number(other.call("client info"), "tot-net-out=") > line.length());
      assertEquals("", other.call("client list idle 1000"));
    }
  }

  @Test
  void aBroadcastAListAndAKillReachMoreConnectionsThanFitATurn() throws Exception {
    List<LineClient> subscribers = new ArrayList<>();
    try (LineClient admin = new LineClient(NODES.getLast().port())) {
      for (int i = 0; i < 700; i++) {
        subscribers.add(new LineClient(NODES.getLast().port()));
        subscribers.getLast().call("subscribe all");
      }
      admin.call("publish all 1", "publish all 2");
      for (LineClient subscriber : subscribers) {
        assertEquals("message all 1 message all 2", subscriber.read() + " " + subscriber.read());
      }
      assertEquals(700, admin.call("client list type pubsub").lines().count());
      assertEquals("700", admin.call("client kill type pubsub"));
      assertEquals("", admin.call("client list type pubsub"));
    } finally {
      for (LineClient subscriber : subscribers) {
        subscriber.close();
      }
    }
  }

  @Test
  void aQueuedScriptRunsAlthoughItHasGivenWayButNotAfterAFlush() throws IOException {
    try (LineClient queued = new LineClient(NODES.getFirst().port());
        Jedis loader = NODES.getLast().client()) {
      String digest = loader.scriptLoad("return 7");
      queued.call("multi", "evalsha " + digest + " 1 k");
      for (int i = 0; i < 12; i++) {
        loader.scriptLoad("return " + i + " --" + "x".repeat(900_000));
      }
      assertFalse(loader.scriptExists(digest));
      assertEquals("7", queued.call("exec"));

      loader.scriptLoad("return 7");
      queued.call("multi", "evalsha " + digest + " 1 k");
      loader.scriptFlush();
      assertTrue(queued.call("exec").startsWith("NOSCRIPT"));
    }
  }

  @Test
  void memoryCommandsAnswer() throws IOException {
    try (LineClient client = new LineClient(NODES.getFirst().port())) {
      assertTrue(client.call("memory doctor").contains("There is no maxmemory"));
      assertEquals("OK", client.call("memory purge"));
      assertTrue(number(client.call("info memory"), "total_system_memory:") > 1 << 20);
    }
  }
}
