package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.node.admin.StatusReport;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** The keys a, b and c are in different segments. */
@Tag("long")
class BlockingIT {
  @TempDir private static Path data;
  private static RealNode node;
  private LineClient other;
  private LineClient waiter;

  @BeforeAll
  static void start() throws Exception {
    node = RealNode.found(data.resolve("single"), Map.of());
    node.await(StatusReport::ready);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void connect() throws Exception {
    other = new LineClient(node.port());
    waiter = new LineClient(node.port());
    other.call("flushall");
    other.awaitBlocked(0);
  }

  @AfterEach
  void disconnect() throws IOException {
    other.close();
    waiter.close();
  }

  private void block(String... lines) throws Exception {
    waiter.send(lines);
    other.awaitBlocked(1);
  }

  @Test
  void popsFromTheFirstKeyWithDataAcrossSegments() throws Exception {
    other.call("rpush {a}2 late", "rpush b early");
    assertEquals("b early", waiter.call("blpop a b {a}2 0"));
    block("bzmpop 0 3 a b c max count 2", "zcard c");
    other.call("set a text", "zadd c 1 x 2 y 3 z");
    assertEquals("c z 3 y 2", waiter.read());
    assertEquals("1", waiter.read());
    block("blmove b d left left 0", "lrange d 0 -1");
    other.call("rpush b first second");
    assertEquals("first", waiter.read());
    assertEquals("first", waiter.read());
    assertTrue(waiter.call("blmove b c left left 0").startsWith("WRONGTYPE"));
    assertEquals("second", waiter.call("brpoplpush b d 0"));
  }

  @Test
  void readsStreamsOfSeveralSegments() throws Exception {
    other.call("xadd a 1 f v", "xadd b 2 f w", "xgroup create a g 0", "xgroup create b g 0");
    assertEquals("a 1-0 f v b 2-0 f w", waiter.call("xread streams a c b 0 0 0"));
    assertEquals(
        "a 1-0 f v b 2-0 f w", waiter.call("xreadgroup group g me block 0 streams a b > >"));
    block("xread block 0 streams a b $ $");
    other.call("del a", "xadd b 3 f x");
    assertEquals("b 3-0 f x", waiter.read());
    other.call("xgroup setid b g $");
    block("xreadgroup group g me block 0 streams b >");
    other.call("xgroup destroy b g");
    assertTrue(waiter.read().startsWith("NOGROUP the consumer group"));
  }

  @Test
  void aClientThatLeftTakesNothing() throws Exception {
    block("blpop a 0", "set b late");
    waiter.close();
    other.awaitBlocked(0);
    other.call("rpush a x");
    assertEquals("1", other.call("llen a"));
    assertEquals("0", other.call("exists b"));
  }

  @Test
  void anOperatorSeesAndEndsAWait() throws Exception {
    String id = waiter.call("client id");
    block("blpop a 0");
    assertTrue(other.call("client list id " + id).contains(" flags=b "));
    assertEquals("1", other.call("client unblock " + id + " error"));
    assertTrue(waiter.read().startsWith("UNBLOCKED"));
    assertEquals("0", other.call("client unblock " + id));
  }

  @Test
  void aWaitEndsWhenItsUserLosesThePermission() throws Exception {
    for (String rule : List.of("-blpop", "resetkeys ~b")) {
      other.call("del a", "acl setuser worker reset on nopass ~* +@all");
      waiter.call("auth worker x");
      block("blpop a 0");
      other.call("acl setuser worker -get", "rpush a x");
      assertEquals("a x", waiter.read());

      block("blpop a 0");
      other.call("acl setuser worker " + rule, "rpush a x");
      assertTrue(waiter.read().startsWith("NOPERM"));
      assertEquals("1", other.call("llen a"));
    }
  }

  @Test
  void waitingIsNeitherIdleNorSlow() throws Exception {
    assertEquals(
        "OK", waiter.call("slowlog reset", "config set timeout 1 slowlog-log-slower-than 2000000"));
    assertEquals("0", waiter.call("blpop a 2.2", "config set timeout 0", "slowlog len"));
  }

  @Test
  void aTransactionWhoseReplyOutgrowsItsLoopIsAppliedOnce() throws Exception {
    other.call("setrange a 7000000 x");
    String reply =
        other.call("multi", "incr {a}2", "get a", "get a", "get a", "get a", "get a", "exec");
    assertTrue(reply.length() > 35_000_000);
    assertEquals("1", other.call("get {a}2"));
  }

  @Test
  void anExpiredKeyAbortsExec() throws Exception {
    waiter.call("set a 1 px 500", "watch a");
    boolean watchedInTime = waiter.call("exists a").equals("1");
    assumeTrue(watchedInTime);
    RealNode.await("expiry", () -> other.call("exists a"), "0"::equals);
    assertEquals("0", waiter.call("multi", "set a 2", "exec", "exists a"));
  }

  @Test
  void aWaitOutlivesItsPrimaryAndEndsWithItsOwnNode() throws Exception {
    try (RealNode first = RealNode.found(data.resolve("1"), Map.of(Setting.SEGMENTS, "1"));
        RealNode second = first.join(data.resolve("2"), Map.of());
        RealNode third = first.join(data.resolve("3"), Map.of());
        LineClient leaving = new LineClient(first.port());
        LineClient atFirst = new LineClient(first.port());
        LineClient staying = new LineClient(second.port());
        LineClient atSecond = new LineClient(second.port())) {
      third.awaitReady(3);
      first.awaitReady(3);
      leaving.send("blpop a 0");
      atFirst.awaitBlocked(1);
      staying.send("blpop a 0");
      atSecond.awaitBlocked(1);
      first.stop();
      assertEquals("UNBLOCKED the node is shutting down", leaving.read());
      assertEquals("1", atSecond.call("rpush a x"));
      assertEquals("a x", staying.read());
    }
  }

  @Test
  void aLiveImportEndsTheWaitsThatWouldTakeItsData() throws Exception {
    block("blpop a 0");
    try (Jedis importer = new Jedis("127.0.0.1", node.port())) {
      importer.clientSetname("importer");
      importer.configSet("import-hold", "begin importer 7");
      try {
        importer.rpush("a", "job");
        assertEquals(1, importer.llen("a"));
        assertTrue(waiter.read().startsWith("ERR a live import is running"));
      } finally {
        importer.configSet("import-hold", "end importer 7");
      }
    }
  }
}
