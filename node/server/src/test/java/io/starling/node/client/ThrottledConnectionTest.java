package io.starling.node.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.io.NettyLoop;
import io.starling.node.client.keys.AnyKeyRouting;
import io.starling.node.client.keys.WholeKeyspace;
import io.starling.node.client.limits.ArgumentMemory;
import io.starling.node.client.limits.ArgumentMemory.Reservation;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.Credentials;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.limits.TurnBudget;
import io.starling.node.client.server.ClientStatistics;
import io.starling.node.client.stats.CommandStatistics;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.routing.Levels;
import io.starling.node.transaction.RequestMemory;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A connection in a loop whose time stands still unless a test lets it pass. */
class ThrottledConnectionTest {
  private static final int ERRORS_AT_ONCE = 201;

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final FakeNode node = new FakeNode();
  private final ArrayDeque<Runnable> laterTurns = new ArrayDeque<>();
  private final MemoryBudget memory = new MemoryBudget(1L << 30, new RequestMemory(1 << 28));
  private final ClientDirectory directory = new ClientDirectory();
  private long nowNanos = -1_000;

  ThrottledConnectionTest() {
    channel.freezeTime();
    NodeMetrics metrics = new NodeMetrics(List.of(channel.eventLoop()));
    AnyKeyRouting keys = node.routing();
    ConnectionSettings settings =
        ConnectionSettings.of(TestPort.LIMITS, Credentials.OPEN, true, Levels.DEFAULT);
    ClientPort port =
        new ClientPort(
            new CommandDispatch(
                PortMode.PLAIN,
                Map.of(),
                new KeyAccess(node, node.across(), node, memory, node::isOutOfMemory, List.of()),
                keys,
                new WholeKeyspace(
                    node.spanning(), node.layouts(), keys, new Random(7), memory.largeRequests())),
            () -> settings,
            new ClientStatistics(
                node::keyEvents,
                metrics,
                new CommandStatistics(InstantSource.system(), System::nanoTime)),
            directory,
            memory,
            Runnable::run,
            () -> nowNanos);
    ClientLoop loop =
        new ClientLoop(
            new NettyLoop(channel.eventLoop()),
            metrics.of(channel.eventLoop()),
            LocalLoop.NONE,
            new TurnBudget(laterTurns::add));
    channel.pipeline().addLast(new ClientHandler(port, loop));
    channel.pipeline().fireChannelActive();
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  private void send(String text) {
    sendInOneTurn(text);
    letTurnsPass();
  }

  private void letTurnsPass() {
    while (!laterTurns.isEmpty()) {
      laterTurns.remove().run();
      channel.runPendingTasks();
    }
  }

  private void sendInOneTurn(String text) {
    channel.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
  }

  private void pass(long millis) {
    nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
    channel.runPendingTasks();
  }

  private int takeErrors() {
    return takeErrors("-ERR unknown");
  }

  private int takeErrors(String kind) {
    StringBuilder text = new StringBuilder();
    for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
      text.append(out.toString(StandardCharsets.US_ASCII));
      out.release();
    }
    return (int) text.toString().lines().filter(line -> line.startsWith(kind)).count();
  }

  @Test
  void takesALongPipelineTurnByTurnAndReadsNoFurtherMeanwhile() {
    int requestCount = 10_000;
    sendInOneTurn("STRLEN a\r\n".repeat(requestCount));
    int ofOneTurn = node.requests.size();
    assertTrue(ofOneTurn < 1_000, ofOneTurn + " were taken at once");
    assertFalse(channel.config().isAutoRead());
    laterTurns.remove().run();
    assertEquals(2 * ofOneTurn, node.requests.size());
    letTurnsPass();
    assertEquals(requestCount, node.requests.size());
    assertTrue(channel.config().isAutoRead());
  }

  @Test
  void answersEachShortPipelineWithOnePacketHoweverBusyTheTurn() {
    String pipeline = "STRLEN a\r\n".repeat(15);
    int sent = 0;
    while (node.requests.size() == 15 * sent && sent < 100) {
      sendInOneTurn(pipeline);
      sent++;
    }
    assertEquals(15 * (sent - 1), node.requests.size(), "the last one waits, all of it");
    letTurnsPass();
    assertEquals(15 * sent, node.requests.size());
    assertEquals(sent, channel.outboundMessages().size());
  }

  @Test
  void readsAClientThatProducesOnlyErrorsAsSlowlyAsAHundredASecond() {
    send("NOSUCH x 0\r\n".repeat(250));
    assertEquals(ERRORS_AT_ONCE, takeErrors());
    pass(9);
    assertEquals(0, takeErrors());
    pass(1);
    assertEquals(1, takeErrors());
    for (int i = 1; i < 250 - ERRORS_AT_ONCE; i++) {
      pass(10);
      assertEquals(1, takeErrors());
    }
    pass(1_000);
    assertEquals(0, takeErrors());
  }

  @Test
  void doesNotSlowDownAClientForErrorsThatAreNoFaultOfIts() {
    node.answer = any -> Reply.failure(ErrorCode.OOM, "no room");
    send("GET a\r\n".repeat(500));
    assertEquals(500, takeErrors("-OOM"));
  }

  @Test
  void countsEachSuccessOfARunAgainstTheErrors() {
    send("SET text x\r\n");
    node.holdsBack = true;
    String pipeline =
        RawClient.request("INCR", "text").repeat(2) + RawClient.request("INCR", "n").repeat(4);

    for (int round = 0; round < 300; round++) {
      send(pipeline);
      node.letGoBackwards();
      channel.runPendingTasks();
    }

    assertEquals(600, takeErrors("-ERR value"));
  }

  @Test
  void doesNotSlowDownAClientWhoseRequestsMostlySucceed() {
    send("NOSUCH x 0\r\nGET a\r\n".repeat(500));
    assertEquals(500, takeErrors());
  }

  @Test
  void closesAStalledClientOnlyWhenOthersWaitForItsMemory() {
    send("*4\r\n$3\r\nSET\r\n$1\r\na\r\n$2000000\r\nx");
    passSeconds(30);
    assertTrue(channel.isOpen());

    ArgumentMemory arguments = memory.arguments();
    assertTrue(arguments.new Reservation(() -> {}).growTo(arguments.requestBytesMax(), true));
    ArgumentMemory.Reservation waiting = arguments.new Reservation(() -> {});
    assertFalse(waiting.growTo(arguments.requestBytesMax() / 7 - 1_000, true));
    passSeconds(9);
    assertTrue(channel.isOpen());
    passSeconds(1);
    assertFalse(channel.isOpen());
    assertFalse(waiting.isWaiting());
  }

  @Test
  void aLongUploadHasTimeWhileItMakesProgress() {
    send("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$8000000\r\n");
    for (int i = 0; i < 3; i++) {
      passSeconds(50);
      send("x".repeat(1 << 20));
    }
    assertTrue(channel.isOpen());
    passSeconds(61);
    assertFalse(channel.isOpen());
  }

  private void passSeconds(int seconds) {
    for (int i = 0; i < seconds; i++) {
      pass(1_000);
      memory.tick();
      directory.all().forEach(connection -> connection.closeIfOverdue(nowNanos));
      channel.runPendingTasks();
    }
  }
}
