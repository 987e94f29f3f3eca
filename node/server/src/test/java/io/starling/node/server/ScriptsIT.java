package io.starling.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.engine.Digest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SortingParams;
import redis.clients.jedis.util.SafeEncoder;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ScriptsIT {
  /** One in each of the four segments. */
  private static final List<String> TAGS = List.of("{b}", "{c}", "{d}", "{a}");

  private static final String INCREMENT = "return redis.call('incr', KEYS[1])";
  private static final List<RealNode> NODES = new ArrayList<>();

  private final Jedis client = NODES.getLast().client();

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    NODES.add(RealNode.found(data.resolve("1"), Map.of()));
    NODES.add(NODES.getFirst().join(data.resolve("2"), Map.of()));
    NODES.add(NODES.getFirst().join(data.resolve("3"), Map.of()));
    for (RealNode node : NODES) {
      node.awaitReady(3);
    }
  }

  @AfterAll
  static void stop() {
    NODES.forEach(RealNode::close);
  }

  @AfterEach
  void disconnect() {
    client.close();
  }

  private static void assertFails(String part, Executable command) {
    String message = assertThrows(JedisDataException.class, command).getMessage();
    assertTrue(message.contains(part), message);
  }

  @Test
  void evalshaMayFollowEvalAtOnceForAnySegment() {
    String script = INCREMENT + " -- pipelined";
    Pipeline pipeline = client.pipelined();
    pipeline.eval(script, 1, "first");
    for (String tag : TAGS) {
      pipeline.evalsha(Digest.of(script.getBytes(UTF_8)), 1, tag + "p");
      pipeline.incr(tag + "p");
    }
    assertEquals(List.of(1L, 1L, 2L, 1L, 2L, 1L, 2L, 1L, 2L), pipeline.syncAndReturnAll());
  }

  @Test
  void countsTheCommandsOfAScriptAndEachErrorOnce() {
    onEveryNode(Jedis::configResetStat);
    String script =
        "redis.call('set', KEYS[1], 1) redis.pcall('hget') redis.pcall('llen', KEYS[1]) redis.call('llen', KEYS[1])";
    assertFails("WRONGTYPE", () -> client.eval(script, 1, "counted"));

    String info = onEveryNode(node -> node.info("commandstats") + node.info());
    assertEquals(1, sum(info, "cmdstat_set:calls="));
    assertEquals(1, sum(info, "cmdstat_hget:calls=0.*rejected_calls="));
    assertEquals(2, sum(info, "cmdstat_llen:calls=2.*failed_calls="));
    assertEquals(2, sum(info, "errorstat_WRONGTYPE:count="));
    assertEquals(1, sum(info, "errorstat_ERR:count="));
    assertEquals(3, sum(info, "total_error_replies:"));
  }

  private static String onEveryNode(Function<Jedis, String> command) {
    StringBuilder replies = new StringBuilder();
    for (RealNode node : NODES) {
      try (Jedis each = node.client()) {
        replies.append(command.apply(each));
      }
    }
    return replies.toString();
  }

  private static int sum(String info, String field) {
    return Pattern.compile(field + "([0-9]+)")
        .matcher(info)
        .results()
        .mapToInt(match -> Integer.parseInt(match.group(1)))
        .sum();
  }

  @Test
  void evalshaMayFollowEvalInATransaction() {
    for (String tag : TAGS) {
      String script = INCREMENT + " -- " + tag;
      Transaction transaction = client.multi();
      transaction.eval(script, 1, tag + "t");
      transaction.eval("redis.call('select', 5) " + INCREMENT, 1, tag + "t");
      transaction.evalsha(Digest.of(script.getBytes(UTF_8)), 1, tag + "t");
      assertEquals(List.of(1L, 1L, 2L), transaction.exec());
    }
  }

  @Test
  void aScriptWithoutKeysFindsItsSegmentAndKeepsItsPlace() {
    Pipeline pipeline = client.pipelined();
    for (String tag : TAGS) {
      pipeline.eval("return redis.call('incr', ARGV[1])", 0, tag + "k");
      pipeline.incr(tag + "k");
    }
    assertEquals(List.of(1L, 2L, 1L, 2L, 1L, 2L, 1L, 2L), pipeline.syncAndReturnAll());
  }

  @Test
  void undeclaredKeysOfOtherSegmentsKeepThePipelinesOrder() {
    String script =
        "redis.call('incr', '{a}f') return redis.call('incr', redis.call('get', '{c}name'))";
    Pipeline pipeline = client.pipelined();
    pipeline.set("{c}name", "{b}f");
    pipeline.eval(script, 1, "{a}f");
    pipeline.incr("{b}f");
    pipeline.eval(script);
    pipeline.get("{a}f");
    pipeline.eval("return #redis.call('keys', '{?}f')");
    assertEquals(List.of("OK", 1L, 2L, 3L, "2", 2L), pipeline.syncAndReturnAll());
  }

  @Test
  void aPipelinedScriptThatLeavesItsSegmentIsNeverOvertaken() {
    String script = "return redis.call('incr', ARGV[1])";
    for (int run = 0; run < 100; run++) {
      client.eval(script, 1, "{a}home", "{a}home");
    }
    List<Object> replies = new ArrayList<>();
    for (int attempt = 0; attempt < 2; attempt++) {
      Pipeline pipeline = client.pipelined();
      pipeline.eval(script, 1, "{a}home", "{b}away");
      pipeline.incr("{b}away");
      replies.addAll(pipeline.syncAndReturnAll());
    }
    assertTrue(replies.getFirst().toString().contains("TRYAGAIN"), replies.toString());
    assertEquals(List.of(1L, 2L, 3L), replies.subList(1, 4));
  }

  @Test
  void withoutAHashTagARareUndeclaredKeyKeepsThePipelinesOrder() {
    String script = "return redis.call('incrby', ARGV[1], 1)";
    for (int run = 0; run < 101; run++) {
      client.eval(script, 1, "a", "a");
    }
    Pipeline pipeline = client.pipelined();
    pipeline.set("b", "5");
    pipeline.eval(script, 1, "a", "b");
    pipeline.get("b");
    assertEquals(List.of("OK", 6L, "6"), pipeline.syncAndReturnAll());
  }

  @Test
  void onlyTheLastEvaluationIsCountedAndLogged() {
    client.aclSetUser("limited", "on", "nopass", "+@all", "~*once");
    client.auth("limited", "any");
    onEveryNode(Jedis::configResetStat);
    String script =
        "redis.pcall('get', 'secret') for _, key in ipairs(ARGV) do redis.call('decr', key) end";
    client.eval(script, 1, "{a}once", "{a}once", "{b}once", "{c}once");
    String info = onEveryNode(node -> node.info("commandstats"));
    assertEquals(3, sum(info, "cmdstat_decr:calls="));
    assertEquals(1, sum(info, "cmdstat_get:calls=0.*rejected_calls="));
    assertEquals(
        1,
        sum(
            onEveryNode(node ->
                SafeEncoder.encodeObject(node.sendCommand(Protocol.Command.ACL, "log")).toString()),
            "count, "));
    assertEquals(1, client.waitReplicas(1, 0));
  }

  @Test
  void aTransactionWatchesAndChangesSeveralSegments() {
    for (boolean disturbed : List.of(true, false)) {
      client.watch("{a}w", "{b}w");
      if (disturbed) {
        client.msetnx("{b}w", "1", "{c}w", "1");
      }
      Transaction transaction = client.multi();
      transaction.rename("{c}w", "{d}w");
      transaction.eval(INCREMENT, 1, "{d}w");
      assertEquals(disturbed ? null : List.of("OK", 2L), transaction.exec());
    }
  }

  @Test
  void aScanInAScriptVisitsAllSegments() {
    TAGS.forEach(tag -> client.set(tag + "scanned", ""));
    String script =
        """
        redis.call('rename', '{a}scanned', '{b}new-scanned')
        local cursor, count = '0', 0
        repeat
          local step = redis.call('scan', cursor, 'match', '*scanned', 'count', 1)
          cursor = step[1]
          for _, key in ipairs(step[2]) do count = count + redis.call('del', key) end
        until cursor == '0'
        redis.call('set', 'any', 1)
        return {count, redis.call('exists', redis.call('randomkey'))}
        """;
    assertEquals(List.of(4L, 1L), client.eval(script));
  }

  @Test
  void anErrorKeepsEarlierChangesAndALimitDoesNot() {
    assertFails("oops", () -> client.eval("redis.call('incr', KEYS[1]) error('oops')", 1, "e"));
    assertFails(
        "script-memory-limit",
        () -> client.eval("redis.call('incr', KEYS[1]) pcall(string.rep, 'x', 1e9)", 1, "e"));
    assertEquals("1", client.get("e"));
  }

  @Test
  void theDeepestReplyCanBeForwarded() {
    for (RealNode node : NODES) {
      try (Jedis other = node.client()) {
        Transaction transaction = other.multi();
        transaction.eval("local t = 'core' for i = 1, 100 do t = {t} end return t", 1, "deep");
        assertEquals("[".repeat(101) + "core" + "]".repeat(101), transaction.exec().toString());
      }
    }
  }

  @Test
  void scriptsReadAndDeleteWhenMemoryIsFull() throws Exception {
    client.mset("m", "1", "{m}other", "1");
    setMaxmemory("1");
    try {
      assertFails("OOM", () -> client.eval(INCREMENT, 1, "m"));
      assertEquals(
          List.of("1", 1L),
          client.eval("return {redis.call('get', KEYS[1]), redis.call('del', KEYS[1])}", 1, "m"));
    } finally {
      setMaxmemory("0");
    }
    // Each primary learns from its backups that they have room again.
    for (String tag : TAGS) {
      awaitSuccess(() -> client.eval(INCREMENT, 1, tag + "room"));
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void loadedCodeOutlivesItsNodeAndARestartOfAll() throws Exception {
    String digest;
    try (Jedis first = NODES.getFirst().client()) {
      digest = first.scriptLoad("return 1");
      first.functionLoad("#!lua name=l\nredis.register_function('f', function() return 2 end)");
    }
    NODES.getFirst().close();
    assertLoaded(digest);
    NODES.forEach(RealNode::close);
    for (int i = 0; i < NODES.size(); i++) {
      NODES.set(i, NODES.get(i).restart());
    }
    assertLoaded(digest);
  }

  private static void assertLoaded(String digest) throws InterruptedException {
    try (Jedis last = NODES.getLast().client()) {
      for (String tag : TAGS) {
        awaitSuccess(() -> last.get(tag));
        assertEquals(1L, last.evalsha(digest, 1, tag));
        assertEquals(2L, last.fcall("f", List.of(tag), List.of()));
      }
    }
  }

  private static void awaitSuccess(Runnable command) throws InterruptedException {
    RealNode.await(
        "success",
        () -> {
          try {
            command.run();
            return "OK";
          } catch (JedisDataException refused) {
            return refused.getMessage();
          }
        },
        "OK"::equals);
  }

  private static void setMaxmemory(String bytes) {
    for (RealNode node : NODES) {
      try (Jedis each = node.client()) {
        each.configSet("maxmemory", bytes);
      }
    }
  }

  @Test
  void sortLooksUpKeysOfOtherSegments() {
    client.rpush("{a}sorted", "1", "2");
    client.mset("{b}weight1", "9", "{b}weight2", "3");
    SortingParams byWeight = new SortingParams().by("{b}weight*");
    assertEquals(List.of("2", "1"), client.sort("{a}sorted", byWeight));
    assertEquals(List.of("2", "1"), client.sortReadonly("{a}sorted", byWeight));
  }
}
