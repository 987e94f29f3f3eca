package io.starling.node.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.AdminClient;
import io.starling.node.server.LineClient;
import io.starling.node.server.RealNode;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.params.SetParams;

/** Subscribers on one real node, and the publisher on another. */
class PubSubIT {
  private static final Map<Setting, String> SETTINGS =
      Map.of(
          Setting.LOOPS,
          "2",
          Setting.WARM_UP,
          "0s",
          Setting.RAMP,
          "0s",
          Setting.SCRIPT_TIME_LIMIT,
          "200ms");

  /** The keys and channels with the tag b. */
  private static final int SEGMENT_OF_B = 0;

  @TempDir static Path data;
  private static RealNode first;
  private static RealNode second;
  private Jedis publisher;
  private RawClient subscriber;

  @BeforeAll
  static void start() throws Exception {
    first = RealNode.found(data.resolve("1"), SETTINGS);
    second = first.join(data.resolve("2"), SETTINGS);
    second.await(status -> status.ready() && status.nodes().size() == 2);
    new AdminClient(first.admin()).act("cluster/pause-moves", Map.of(), null);
  }

  @AfterAll
  static void stop() {
    second.close();
    first.close();
  }

  @BeforeEach
  void subscribe() throws Exception {
    publisher = first.client();
    RealNode.await("earlier subscribers to go", publisher::pubsubChannels, List::isEmpty);
    subscriber = connect(second);
    subscriber.send("SUBSCRIBE news\r\n");
    expect("*3 $9 subscribe $4 news :1");
  }

  @AfterEach
  void disconnect() throws IOException {
    subscriber.close();
    publisher.close();
  }

  private static RawClient connect(RealNode node) throws IOException {
    try (Jedis client = node.client()) {
      return new RawClient(Integer.parseInt(client.configGet("port").get("port")));
    }
  }

  private void expect(String lines) throws IOException {
    subscriber.expect(lines.replace(" ", "\r\n") + "\r\n");
  }

  private String nextMessage() throws IOException {
    return subscriber.readArray().getLast();
  }

  @Test
  void aPipelineArrivesInOrderAndIsCounted() throws IOException {
    try (Pipeline pipeline = publisher.pipelined()) {
      for (int i = 0; i < 3000; i++) {
        pipeline.publish("news", "" + i);
      }
      assertEquals(Collections.nCopies(3000, 1L), pipeline.syncAndReturnAll());
    }
    for (int i = 0; i < 3000; i++) {
      assertEquals("" + i, nextMessage());
    }
    assertEquals(Map.of("news", 1L, "other", 0L), publisher.pubsubNumSub("news", "other"));
  }

  @Test
  void aPublicationFollowsTheTransactionsAndScriptsBeforeIt() throws IOException {
    try (RawClient remote = connect(second)) {
      remote.send("MULTI\r\nSET k v\r\nPUBLISH news 1\r\nEXEC\r\nPUBLISH news 2\r\n");
      assertEquals("12", nextMessage() + nextMessage());
      remote.send("MULTI\r\nPUBLISH news 3\r\nEXEC\r\nPUBLISH news 4\r\n");
      assertEquals("34", nextMessage() + nextMessage());
      remote.send(
          RawClient.request("EVAL", "redis.call('publish','news','no') while true do end", "0")
              + RawClient.request("EVAL", "redis.call('publish','news','5')", "0")
              + "PUBLISH news 6\r\n");
      assertEquals("56", nextMessage() + nextMessage());
    }
  }

  @Test
  void notificationsAreTurnedOnForAllNodes() throws IOException {
    subscriber.send("PSUBSCRIBE __key*@3__:*\r\n");
    expect("*3 $10 psubscribe $12 __key*@3__:* :2");
    try (Jedis operator = second.client()) {
      operator.configSet("notify-keyspace-events", "KA");
    }
    assertEquals(Map.of("notify-keyspace-events", "AK"), publisher.configGet("notify-*"));
    publisher.select(3);
    publisher.set("session", "v", SetParams.setParams().px(10));
    assertEquals(
        List.of("set", "expire", "expired"), List.of(nextMessage(), nextMessage(), nextMessage()));
  }

  @Test
  void resp2AllowsFewCommandsUntilReset() throws IOException {
    subscriber.send("GET absent\r\nPING\r\nRESET\r\nGET absent\r\n");
    assertTrue(subscriber.readLine().startsWith("-ERR Can't execute 'get'"));
    expect("*2 $4 pong $0  +RESET $-1");
    assertEquals(0, publisher.publish("news", "late"));
  }

  @Test
  void resp3GetsPushesWhileRepliesAreOff() throws IOException {
    subscriber.send("RESET\r\nCLIENT REPLY OFF\r\nHELLO 3\r\nSSUBSCRIBE s\r\nSPUBLISH s x\r\n");
    expect("+RESET >3 $10 ssubscribe $1 s :1 >3 $8 smessage $1 s $1 x");
    subscriber.send("CLIENT REPLY ON\r\nCLIENT REPLY SKIP\r\nECHO skipped\r\nPING\r\n");
    expect("+OK +PONG");
  }

  @Test
  void aSubscriberThatDoesNotReadIsClosed() throws Exception {
    String large = "x".repeat(1 << 20);
    try (Jedis operator = second.client()) {
      assertTrue(operator.clientList().contains("flags=P db=0 sub=1 psub=0 ssub=0"));
      for (int i = 0; i < 100; i++) {
        publisher.publish("news", large);
      }
      RealNode.await(
          "the close", () -> operator.info("clients"), text -> text.contains("pubsub_clients:0"));
    }
  }

  @Test
  void subscribersOfTheClusterPortCarryOnThroughMoves() throws Exception {
    publisher.configSet("notify-keyspace-events", "K$");
    try (LineClient atFirst = new LineClient(first.clusterPort());
        LineClient atSecond = new LineClient(second.clusterPort());
        LineClient sender = new LineClient(first.clusterPort())) {
      List<LineClient> listeners = List.of(atFirst, atSecond);
      for (LineClient listener : listeners) {
        assertTrue(listener.call("ssubscribe a b").startsWith("CROSSSLOT"));
        assertEquals(
            "ssubscribe b 1",
            listener.call("subscribe b", "psubscribe __keyspace@0__:{b}*", "ssubscribe b"));
      }
      assertEquals("b 1", sender.call("pubsub shardnumsub b"));
      for (RealNode primary : List.of(first, second, first)) {
        FutureTask<Void> move =
            new FutureTask<>(() -> {
              primary.takeOver(SEGMENT_OF_B);
              return null;
            });
        Thread.startVirtualThread(move);
        while (!move.isDone()) {
          publishEveryKind(sender, listeners);
        }
        move.get();
        publishEveryKind(sender, listeners);
      }
    }
  }

  private void publishEveryKind(LineClient sender, List<LineClient> listeners) throws IOException {
    long round = publisher.incr("{b}round");
    expectAll(listeners, "pmessage __keyspace@0__:{b}* __keyspace@0__:{b}round incrby");
    assertEquals("2", sender.call("publish b " + round));
    expectAll(listeners, "message b " + round);
    assertEquals("2", sender.call("spublish b " + round));
    expectAll(listeners, "smessage b " + round);
    publisher.eval("redis.call('spublish', KEYS[1], 'script')", 1, "b");
    expectAll(listeners, "smessage b script");
  }

  private static void expectAll(List<LineClient> listeners, String message) throws IOException {
    for (LineClient listener : listeners) {
      assertEquals(message, listener.read());
    }
  }

  @Test
  void aWaitOnTheClusterPortBeginsAtThePrimaryAndOutlivesAMove() throws Exception {
    first.takeOver(SEGMENT_OF_B);
    try (LineClient popper = new LineClient(first.clusterPort());
        LineClient reader = new LineClient(first.clusterPort());
        LineClient atFirst = new LineClient(first.clusterPort());
        LineClient atSecond = new LineClient(second.clusterPort())) {
      assertTrue(popper.call("blpop a b 0").startsWith("CROSSSLOT"));
      assertTrue(popper.call("xread block 0 streams a b $ $").startsWith("CROSSSLOT"));
      popper.send("blmove {b}jobs {b}taken left left 0");
      reader.send("xread block 0 streams {b}log $");
      atFirst.awaitBlocked(2);

      second.takeOver(SEGMENT_OF_B);
      assertEquals("1-0", atSecond.call("rpush {b}jobs x", "xadd {b}log 1 f v"));
      assertEquals("x", popper.read());
      assertEquals("{b}log 1-0 f v", reader.read());
      assertEquals("MOVED 3300 127.0.0.1:" + second.clusterPort(), popper.call("blpop {b}taken 0"));
      assertEquals("{b}taken x", atSecond.call("blpop {b}jobs {b}taken 0"));
    }
  }

  @Test
  void aBurstAgainstManyPatternsArrivesInOrder() throws IOException {
    String channel = "c".repeat(200);
    try (LineClient listener = new LineClient(second.clusterPort())) {
      for (int i = 0; i < 300; i++) {
        listener.call("psubscribe *x" + i);
      }
      listener.call("subscribe " + channel);
      try (Pipeline pipeline = publisher.pipelined()) {
        for (int i = 0; i < 500; i++) {
          pipeline.publish(channel, "" + i);
        }
      }
      for (int i = 0; i < 500; i++) {
        assertEquals("message " + channel + " " + i, listener.read());
      }
    }
  }
}
