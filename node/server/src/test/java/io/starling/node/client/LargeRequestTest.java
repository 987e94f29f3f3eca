package io.starling.node.client;

import static io.starling.node.client.RawClient.request;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.client.cluster.SegmentPlacement;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.Outgrown;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.settings.ClientLimits;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.transaction.TransactionRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The ports of a node with a heap of 160 MiB: a request may have 42 MiB, an argument 48. */
@Timeout(60)
class LargeRequestTest {
  private static final String LONG = "x".repeat(9 << 20);

  private record Started(List<byte[]> arguments, TransactionRunner.Listener listener) {
    void answer(Reply reply) {
      listener.finished(reply, List.of());
    }
  }

  private final TestPort port = TestPort.forLargeRequests(160 << 20);
  private final Queue<Started> started = new ConcurrentLinkedQueue<>();

  LargeRequestTest() {
    port.node.transactions =
        (transaction, listener) -> started.add(new Started(transaction.arguments(), listener));
  }

  @AfterEach
  void close() {
    port.close();
  }

  private List<byte[]> answerNext(Reply reply) {
    port.awaitInLoop(() -> !started.isEmpty());
    Started next = started.remove();
    port.inLoop(() -> next.answer(reply));
    return next.arguments();
  }

  private static Future<?> sendLater(RawClient client, String bytes) {
    FutureTask<?> sending =
        new FutureTask<>(() -> {
          client.send(bytes);
          return true;
        });
    Thread.startVirtualThread(sending);
    return sending;
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SENTINEL")
  void runsALongArgumentAsATransactionBetweenItsNeighbours(PortMode mode) throws IOException {
    port.node.holdsBack = true;
    try (RawClient client = port.connect(mode)) {
      client.send("GET a\r\n" + request("SET", "a", LONG, "EX", "9") + "GET a\r\n");
      port.awaitInLoop(() -> port.ports.statistics().counts().commands() == 2);
      assertEquals(0, started.size());
      port.inLoop(port.node::letGo);
      assertEquals(1, port.node.requests.size());
      port.node.holdsBack = false;

      assertEquals(LONG, new String(answerNext(Reply.OK).get(2), US_ASCII));
      client.expect("$-1\r\n+OK\r\n$-1\r\n");
      assertEquals(0, port.memory.arguments().usedBytes());
    }
  }

  @Test
  void theClusterPortChecksTheSlotsFirst() throws IOException {
    port.node.nodes =
        List.of(FakeNode.node(FakeNode.SELF, 7001), FakeNode.node(FakeNode.OTHER, 7002));
    port.node.placements =
        segment -> new SegmentPlacement(2, FakeNode.OTHER, List.of(FakeNode.OTHER));
    try (RawClient client = port.connect(PortMode.CLUSTER)) {
      client.exchange(request("SET", "a", LONG), "-MOVED 15495 127.0.0.1:7002\r\n");
      client.exchange(request("MSET", "a", LONG, "{a}2", "", "b", ""), "-CROSSSLOT");
    }
    assertEquals(0, started.size());
  }

  @Test
  void takesMoreThanAMillionArguments() throws IOException {
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("*1500002\r\n$3\r\nDEL\r\n" + "$1\r\nk\r\n".repeat(1_500_000) + "$2\r\nkk\r\n");
      List<byte[]> arguments = answerNext(Reply.number(1));
      client.expect(":1\r\n");
      assertEquals(1_500_002, arguments.size());
      assertEquals("kk", new String(arguments.getLast(), US_ASCII));
    }
  }

  @Test
  void namesTheLimitThatARequestExceedsAndGoesOn() throws IOException {
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.exchange(
          request("SET", "a", "x".repeat(49 << 20)),
          "-ERR an argument is 51380224 bytes; the limit is 50331648 (proto-max-bulk-len)\r\n");
      client.exchange(
          request("RPUSH", "a", LONG, "x".repeat(34 << 20), "y"),
          "-ERR a request or transaction is limited to 44040192 bytes by the heap of this node (-Xmx in STARLING_JAVA_OPTS)\r\n");
      String onlyValues =
          "-ERR an argument is 9437184 bytes; only a value to be stored may have more than 8388608\r\n";
      client.exchange(request("ECHO", LONG), onlyValues);
      client.exchange(request("DEL", "a", LONG), onlyValues);

      client.exchange(
          "MULTI\r\n" + request("SET", "a", LONG).repeat(4), "+OK\r\n" + "+QUEUED\r\n".repeat(4));
      client.exchange(
          request("SET", "a", LONG) + "EXEC\r\n",
          "-ERR a request or transaction is limited to 44040192 bytes by the heap of this node (-Xmx in STARLING_JAVA_OPTS)\r\n-EXECABORT");
    }
    assertEquals(0, started.size());
    assertEquals(0, port.memory.arguments().usedBytes());
  }

  @Test
  void transactionsThatTogetherExceedTheHeapTakeTurns() throws Exception {
    port.setLimits(new ClientLimits(100, 16L << 20, 16L << 20, Duration.ZERO));
    String transaction =
        "MULTI\r\n" + request("SET", "a", "x".repeat(1 << 20)).repeat(30) + "EXEC\r\n";
    int bound = port.bind(PortMode.PLAIN);
    List<RawClient> clients = new ArrayList<>();
    List<Future<?>> sent = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      clients.add(new RawClient(bound));
      sent.add(sendLater(clients.getLast(), transaction));
    }
    port.awaitInLoop(() -> started.size() == 1 && port.memory.arguments().waitingCount() == 3);
    assertTrue(port.memory.arguments().usedBytes() <= 48 << 20);

    clients.forEach(client -> answerNext(new Reply.Array(Collections.nCopies(30, Reply.OK))));
    for (int i = 0; i < 4; i++) {
      sent.get(i).get();
      clients
          .get(i)
          .expect("+OK\r\n" + "+QUEUED\r\n".repeat(30) + "*30\r\n" + "+OK\r\n".repeat(30));
      clients.get(i).close();
    }
    assertEquals(0, port.memory.arguments().usedBytes());
  }

  @Test
  void aRequestThatNeverBeganGivesItsMemoryBack() throws IOException {
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN);
        RawClient other = port.connect(PortMode.PLAIN)) {
      client.send("GET a\r\n" + request("SET", "a", LONG));
      port.awaitInLoop(() -> port.ports.statistics().counts().commands() == 2);
      other.exchange("CLIENT KILL TYPE normal\r\n", ":1\r\n");
      port.awaitInLoop(() -> port.memory.arguments().usedBytes() == 0);
    }
  }

  @Test
  void mergesALongTransactionWithTheCommandsOfTheConnection() throws IOException {
    int count = 200_000;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send(
          "MULTI\r\nSET a 1\r\nCLIENT SETNAME n\r\n"
              + request("INCR", "counter").repeat(count)
              + "EXEC\r\nCLIENT GETNAME\r\n");
      List<byte[]> arguments =
          answerNext(new Reply.Array(Collections.nCopies(count + 1, Reply.number(7))));

      List<List<byte[]>> commands = TransactionRequests.commandsOf(arguments).orElseThrow();
      assertEquals(count + 1, commands.size());
      assertEquals("counter", new String(commands.getLast().get(1), US_ASCII));
      client.expect(
          "+OK\r\n" + "+QUEUED\r\n".repeat(count + 2) + "*" + (count + 2) + "\r\n:7\r\n+OK\r\n");
      client.expect(":7\r\n".repeat(count) + "$1\r\nn\r\n");
    }
  }

  @Test
  void streamsAReplyAboveTheOutputLimitAndCountsItUntilItIsSent() throws IOException {
    port.setLimits(new ClientLimits(100, 16L << 20, 16L << 20, Duration.ZERO));
    byte[] value = new byte[40 << 20];
    port.node.answer = any -> new Reply.Bulk(value);
    port.node.holdsBack = true;
    RequestMemory memory = port.memory.largeRequests();
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("GET a\r\nPING\r\n");
      client.closeOutput();
      port.awaitInLoop(() -> port.node.heldBackCount() == 1);
      port.inLoop(port.node::letGo);
      assertTrue(memory.usedBytes() >= value.length);

      assertEquals(value.length, client.readBulk().length());
      assertEquals("+PONG\r\n", client.readToEnd());
      assertEquals(0, memory.usedBytes());
    }
    port.node.holdsBack = false;
    try (RawClient leaves = port.connect(PortMode.PLAIN)) {
      leaves.exchange("GET a\r\n", "$");
      assertTrue(memory.usedBytes() >= value.length);
    }
    port.awaitInLoop(() -> memory.usedBytes() == 0);
  }

  @Test
  void aRequestIsNextOnlyWhenTheLargeReplyBeforeItIsSent() throws IOException {
    byte[] value = new byte[40 << 20];
    port.node.answer = any -> new Reply.Bulk(value);
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send(request("GET", "a").repeat(2));
      port.awaitInLoop(() -> port.node.heldBackCount() == 2);
      ReplyReceiver second = port.node.receiver;
      assertTrue(second.reserve(100_000));
      assertFalse(second.stepAside());
      assertNotNull(port.memory.replies().tryAcquire(4 << 20), "the room was given back");

      port.inLoop(port.node::letFirstGo);
      assertFalse(second.stepAside());
      assertEquals(value.length, client.readBulk().length());
      port.awaitInLoop(second::stepAside);
    }
  }

  @Test
  void anOutgrownPartMakesTheWholeReadATransactionThatLaterWritesWaitFor() throws IOException {
    port.node.answer = request -> request.mayWrite() ? Reply.OK : Outgrown.REPLY;
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("SET c 1\r\nMGET a b\r\nSET a 1\r\n");
      port.awaitInLoop(() -> port.ports.statistics().counts().commands() == 3);
      port.inLoop(port.node::letAllButFirstGo);
      assertEquals(0, started.size());
      port.node.holdsBack = false;
      port.inLoop(port.node::letGo);

      port.awaitInLoop(() -> !started.isEmpty());
      assertEquals(3, port.node.requests.size());
      assertEquals(3, answerNext(Reply.array(Reply.NIL, Reply.NIL)).size());
      client.expect("+OK\r\n*2\r\n$-1\r\n$-1\r\n+OK\r\n");
    }
  }

  @Test
  void keysQueuesForMemoryAndStartsAgain() throws IOException {
    Reply keys = new Reply.Array(Collections.nCopies(1_000, new Reply.Bulk(new byte[500])));
    port.node.answer = any -> Reply.array(Reply.Bulk.of("0"), keys);
    RequestMemory memory = port.memory.largeRequests();
    memory.add(memory.bytesMax());
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("KEYS *\r\n");
      port.awaitInLoop(() -> memory.waitingCount() == 1);
      memory.release(memory.bytesMax());
      assertEquals(16_000, client.readArray().size());
      port.awaitInLoop(() -> memory.usedBytes() == 0);

      Reply longKeys = new Reply.Array(Collections.nCopies(1_000, new Reply.Bulk(new byte[5_000])));
      port.node.answer = any -> Reply.array(Reply.Bulk.of("0"), longKeys);
      client.exchange(
          "KEYS *\r\n", "-ERR matching keys exceed 62914560 bytes (large-request-memory)");
      port.awaitInLoop(() -> memory.usedBytes() == 0);
    }
  }

  @Test
  void aMonitorSeesTheBeginningOfALongArgument() throws IOException {
    try (RawClient monitor = port.connect(PortMode.PLAIN);
        RawClient client = port.connect(PortMode.PLAIN)) {
      monitor.exchange("MONITOR\r\n", "+OK\r\n");
      client.send(request("SET", "a", LONG));
      assertTrue(monitor.readLine().endsWith("x... (9437056 more bytes)\""));
    }
  }
}
