package io.starling.node.client;

import static io.starling.node.client.RawClient.request;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.client.connection.PortMode;
import io.starling.node.client.reply.ReplyStream;
import io.starling.node.command.reply.Reply;
import io.starling.node.settings.ClientLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PipelineTest {
  private final TestPort port = new TestPort();

  @AfterEach
  void close() {
    port.close();
  }

  @Test
  void answersInTheOrderOfTheRequestsWhateverTheOrderOfTheReplies() throws IOException {
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("SET a 1\r\nPING\r\nGET a\r\nECHO x\r\nSTRLEN a\r\n");
      port.awaitInLoop(() -> port.node.heldBackCount() == 3);
      port.inLoop(port.node::letGoBackwards);
      client.expect("+OK\r\n+PONG\r\n$1\r\n1\r\n$1\r\nx\r\n:1\r\n");
    }
  }

  @Test
  void answersTheSameWhereverTheRequestsAreCut() throws IOException {
    String requests =
        "SET a 'x y'\r\n" + request("GET", "a") + request("ECHO", "\r\n") + "PING\r\n";
    String replies = "+OK\r\n$3\r\nx y\r\n$2\r\n\r\n\r\n+PONG\r\n";
    int bound = port.bind(PortMode.PLAIN);
    for (int cut = 1; cut < requests.length(); cut++) {
      try (RawClient client = new RawClient(bound)) {
        client.send(requests.substring(0, cut));
        client.send(requests.substring(cut));
        client.expect(replies);
      }
    }
  }

  @Test
  void stopsReadingWhileTooManyRepliesAreToCome() throws IOException {
    port.node.holdsBack = true;
    int requestCount = 3 * ReplyStream.WAITING_MAX;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("STRLEN a\r\n".repeat(requestCount));
      for (int answered = 0; answered < requestCount; ) {
        port.awaitInLoop(() -> port.node.heldBackCount() > 0);
        int[] held = new int[1];
        port.inLoop(() -> {
          held[0] = port.node.heldBackCount();
          port.node.letGo();
        });
        assertTrue(held[0] <= ReplyStream.WAITING_MAX, "in flight: " + held[0]);
        answered += held[0];
      }
      client.expect(":0\r\n".repeat(requestCount));
    }
  }

  @Test
  @Timeout(60)
  void aClientWhoseWritesAreUnansweredIsHeldBackByItsSocket() throws IOException {
    port.node.holdsBack = true;
    ByteBuffer sets =
        ByteBuffer.wrap(request("SET", "a", "v".repeat(100_000)).repeat(40).getBytes(US_ASCII));
    try (SocketChannel client =
            SocketChannel.open(
                new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), port.bind(PortMode.PLAIN)));
        Selector writable = Selector.open()) {
      client.configureBlocking(false).register(writable, SelectionKey.OP_WRITE);
      long sent = 0;
      while (writable.select(key -> {}, 500) > 0) {
        sent += client.write(sets.hasRemaining() ? sets : sets.rewind());
        assertTrue(sent < 56 << 20, "more than the socket buffers hold was accepted");
      }
      port.inLoop(() -> assertTrue(port.node.heldBackCount() <= 11));
    }
  }

  /** Whoever hands replies out is in the middle of something: it must not be asked then. */
  @Test
  void asksNothingWhileItIsGivenReplies() throws IOException {
    port.node.holdsBack = true;
    int requestCount = 2 * ReplyStream.WAITING_MAX;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("STRLEN a\r\n".repeat(requestCount));
      port.awaitInLoop(() -> port.node.heldBackCount() > 0);
      int[] asked = new int[2];
      port.inLoop(() -> {
        asked[0] = port.node.requests.size();
        port.node.letGo();
        asked[1] = port.node.requests.size();
      });
      assertEquals(asked[0], asked[1]);
      port.awaitInLoop(() -> port.node.requests.size() > asked[1]);
    }
  }

  @Test
  void stopsReadingWhileTheClientDoesNotReadItsReplies() throws IOException {
    byte[] value = new byte[100_000];
    port.node.answer = any -> new Reply.Bulk(value);
    int requestCount = 2_000;
    String reply = "$100000\r\n" + "\0".repeat(value.length) + "\r\n";
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("GET a\r\n".repeat(requestCount));
      for (int i = 0; i < requestCount; i++) {
        client.expect(reply);
      }
    }
    assertEquals(requestCount, port.node.requests.size());
  }

  @Test
  void answersAllThatWasAskedBeforeTheEndOfTheInput() throws IOException {
    byte[] value = new byte[100_000];
    port.node.answer = any -> new Reply.Bulk(value);
    int requestCount = 20;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("GET a\r\n".repeat(requestCount));
      client.closeOutput();
      for (int i = 0; i < requestCount; i++) {
        assertEquals(value.length, client.readBulk().length());
      }
      assertEquals("", client.readToEnd());
    }
  }

  /** As Jedis and redis-py do it: both sides would wait for each other for ever. */
  @Test
  @Timeout(60)
  void takesAWholePipelineThoughNoReplyIsReadMeanwhile() throws IOException {
    byte[] value = new byte[1_000];
    port.node.answer = any -> new Reply.Bulk(value);
    int requestCount = 20_000;
    String get = "GET " + "k".repeat(1_000) + "\r\n";
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send(get.repeat(requestCount));
      for (int i = 0; i < requestCount; i++) {
        assertEquals(value.length, client.readBulk().length());
      }
    }
  }

  @Test
  void aReadOfMoreThanFitsIntoMemoryBecomesATransaction() throws IOException {
    byte[] value = new byte[8 << 20];
    port.node.answer =
        request ->
            new Reply.Array(
                List.of(
                    new Reply.Array(
                        Collections.nCopies(request.arguments().size() - 1, new Reply.Bulk(value))),
                    Reply.number(Long.MAX_VALUE)));
    port.node.transactions =
        (transaction, listener) ->
            listener.finished(Reply.number(transaction.arguments().size()), List.of());
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.exchange("MGET a b c d e f g h i j k l m n o p\r\n", ":17\r\n");
    }
  }

  @Test
  void theRunsOfASpanningReadKeepNoReplies() throws IOException {
    port.node.answer =
        request ->
            new Reply.Array(
                List.of(new Reply.Array(List.of(Reply.NIL)), Reply.number(Long.MAX_VALUE)));
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.exchange("MGET a b\r\n", "*2\r\n$-1\r\n$-1\r\n");
    }
    assertRunsHoldNoReplies();
  }

  @Test
  void theRunsOfAClosedConnectionKeepNoReplies() throws IOException {
    closesWhenRepliesComeAtOnce(request("GET", "a"), port.node::letGoBackwards);
    assertRunsHoldNoReplies();
  }

  /** A request that still waits would keep them all on the heap. */
  private void assertRunsHoldNoReplies() {
    List<Long> held = new ArrayList<>();
    port.inLoop(() ->
        port.node.runs.forEach(
            run -> held.add(run.replies().stream().filter(Objects::nonNull).count())));
    assertEquals(Set.of(0L), Set.copyOf(held));
  }

  @Test
  void closesAConnectionWhoseQueuedRepliesExceedTheOutputBuffer() throws IOException {
    closesWhenRepliesComeAtOnce(port.node::letGoBackwards);
  }

  @Test
  void closesAConnectionWhoseUnreadRepliesExceedTheOutputBuffer() throws IOException {
    closesWhenRepliesComeAtOnce(port.node::letGo);
  }

  @Test
  void theOutputLimitAlsoAppliesToSets() throws IOException {
    port.setLimits(new ClientLimits(100, 16L << 20, 16L << 20, Duration.ZERO));
    port.node.answer =
        any ->
            new Reply.Aggregate(
                Reply.Aggregate.Kind.SET,
                Collections.nCopies(7, new Reply.Bulk(new byte[1 << 20])));
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("SMEMBERS a\r\n".repeat(3));
      port.awaitInLoop(() -> port.node.heldBackCount() == 3);
      port.inLoop(port.node::letGo);
      assertEquals(0, client.readToEnd().length());
    }
  }

  private void closesWhenRepliesComeAtOnce(Runnable letGo) throws IOException {
    closesWhenRepliesComeAtOnce("GET a\r\n", letGo);
  }

  private void closesWhenRepliesComeAtOnce(String get, Runnable letGo) throws IOException {
    port.setLimits(new ClientLimits(100, 16L << 20, 16L << 20, Duration.ZERO));
    byte[] value = new byte[1 << 20];
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      getSmallReplies(client);
      port.node.answer = any -> new Reply.Bulk(value);
      client.send(get.repeat(40));
      port.awaitInLoop(() -> port.node.heldBackCount() == 40);
      port.inLoop(letGo);
      try {
        assertTrue(client.readToEnd().length() < 40 << 20);
      } catch (SocketException reset) {
        assertTrue(String.valueOf(reset.getMessage()).contains("reset"), reset.getMessage());
      }
    }
  }

  @Test
  void takesFewRequestsAtATimeWhereRepliesAreLarge() throws IOException {
    byte[] value = new byte[4 << 20];
    port.node.holdsBack = true;
    port.node.answer = any -> new Reply.Bulk(value);
    int requestCount = 24;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("GET a\r\n".repeat(requestCount));
      for (int answered = 0; answered < requestCount; ) {
        port.awaitInLoop(() -> port.node.heldBackCount() > 0);
        int[] held = new int[1];
        port.inLoop(() -> held[0] = port.node.heldBackCount());
        assertTrue(held[0] <= 8, "in flight: " + held[0]);
        port.inLoop(port.node::letGo);
        answered += held[0];
        for (int i = 0; i < held[0]; i++) {
          assertEquals(value.length, client.readBulk().length());
        }
      }
    }
  }

  /** Until little is known of a client, few of its requests are in flight. */
  private void getSmallReplies(RawClient client) throws IOException {
    for (int i = 0; i < 30; i++) {
      client.send("STRLEN a\r\n");
      port.awaitInLoop(() -> port.node.heldBackCount() == 1);
      port.inLoop(port.node::letGo);
      client.expect(":0\r\n");
    }
  }

  @Test
  void answersWhatWasAskedBeforeTheEndOfInput() throws IOException {
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("SET a 1\r\nGET a\r\n*1\r\n$4\r\nPI");
      client.closeOutput();
      port.awaitInLoop(() -> port.node.heldBackCount() == 2);
      port.inLoop(port.node::letGo);
      assertEquals("+OK\r\n$1\r\n1\r\n", client.readToEnd());
    }
  }

  @Test
  void answersWhatIsTakenUpAfterTheEndOfInput() throws IOException {
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("FLUSHALL\r\nSET a 1\r\nGET a\r\n");
      port.awaitInLoop(() -> port.node.heldBackCount() == 16);
      client.closeOutput();
      port.inLoop(() -> {}); // By then it has seen the end, while it read nothing.
      port.inLoop(port.node::letGo);
      port.awaitInLoop(() -> port.node.heldBackCount() == 2);
      port.inLoop(port.node::letGo);
      assertEquals("+OK\r\n+OK\r\n$1\r\n1\r\n", client.readToEnd());
    }
  }

  @Test
  void letsNothingOvertakeAFlush() throws IOException {
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("FLUSHALL\r\nSET a 1\r\n");
      port.awaitInLoop(() -> port.node.heldBackCount() == 16);
      port.inLoop(() -> assertEquals("segment.flushall", name(port.node.requests.size() - 1)));
      port.inLoop(port.node::letGo);
      port.awaitInLoop(() -> port.node.heldBackCount() == 1);
      port.inLoop(port.node::letGo);
      client.expect("+OK\r\n+OK\r\n");
    }
  }

  @Test
  void letsAFlushOvertakeNothing() throws IOException {
    port.node.holdsBack = true;
    try (RawClient client = port.connect(PortMode.PLAIN)) {
      client.send("SET a 1\r\nSET b 1\r\nFLUSHALL\r\nGET a\r\n");
      port.awaitInLoop(() -> port.node.heldBackCount() == 2);
      port.inLoop(port.node::letGoBackwards);
      port.awaitInLoop(() -> port.node.heldBackCount() == 16);
      port.inLoop(port.node::letGo);
      port.awaitInLoop(() -> port.node.heldBackCount() == 1);
      port.inLoop(port.node::letGo);
      client.expect("+OK\r\n+OK\r\n+OK\r\n$-1\r\n");
    }
  }

  private String name(int request) {
    return new String(
        port.node.requests.get(request).arguments().get(0),
        java.nio.charset.StandardCharsets.US_ASCII);
  }

  @Test
  void finishesWhatIsInFlightWhenItDrains() throws Exception {
    port.node.holdsBack = true;
    int bound = port.bind(PortMode.PLAIN);
    try (RawClient busy = new RawClient(bound);
        RawClient idle = new RawClient(bound)) {
      idle.exchange("PING\r\n", "+PONG\r\n");
      busy.send("SET a 1\r\nGET a\r\n");
      port.awaitInLoop(() -> port.node.heldBackCount() == 2);
      var drained = port.ports.drain();
      assertEquals("", idle.readToEnd());
      port.inLoop(port.node::letGo);
      assertEquals("+OK\r\n$1\r\n1\r\n", busy.readToEnd());
      drained.get(10, TimeUnit.SECONDS);
    }
  }
}
