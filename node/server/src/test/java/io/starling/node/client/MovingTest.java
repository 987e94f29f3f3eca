package io.starling.node.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.client.blocking.BlockedClients;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.moving.ClientGroup;
import io.starling.node.client.moving.ClientMover;
import io.starling.node.client.moving.ClientMover.Closing;
import io.starling.node.client.moving.MaintenanceNotices;
import io.starling.node.command.FakeSegment;
import io.starling.node.command.PrimaryState;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.observe.WatchTable;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.settings.ClientMoveSettings.Notifies;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a connection gets MOVING or is closed, byte by byte. */
class MovingTest {
  private static final String OK = "+OK\r\n";
  private static final String PONG = "+PONG\r\n";
  private static final String NIL = "_\r\n";
  private static final String MOVING =
      ">4\r\n$6\r\nMOVING\r\n:1\r\n:30\r\n$14\r\n127.0.0.1:6002\r\n";

  @AutoClose
  private final TestPort port =
      TestPort.with(node ->
          List.of(
              new MaintenanceNotices(node, Notifies.YES),
              new BlockedClients(node, node.across(), node, 1)));

  private final ClientMover mover = new ClientMover(0);

  /** Lets clients watch and wait. Nothing wakes them. */
  private record Primary(WatchTable watches, WaitQueues waits) implements PrimaryState {
    @Override
    public @Nullable Reply memoryRefusal() {
      return null;
    }
  }

  @BeforeEach
  void serveAsPrimary() {
    FakeSegment segment = new FakeSegment(1_000);
    segment.leadAs(
        new Primary(
            new WatchTable(1, System::nanoTime),
            new WaitQueues(System::nanoTime, waiter -> {}, (key, type) -> false)));
    port.node.answer = request -> CommandTable.evaluate(segment, request.arguments());
  }

  private RawClient connect(String library) throws IOException {
    return connect(library, "internal-ip");
  }

  private RawClient connect(String library, String endpoint) throws IOException {
    RawClient client = port.connect(PortMode.PLAIN);
    client.send("HELLO 3\r\nPING\r\n");
    while (!client.readLine().contains("PONG")) {
      // Skips the reply to HELLO.
    }
    client.exchange("CLIENT SETINFO LIB-NAME " + library + "\r\n", OK);
    client.exchange("CLIENT MAINT_NOTIFICATIONS ON moving-endpoint-type " + endpoint + "\r\n", OK);
    return client;
  }

  private List<Connection> connections() {
    return port.ports.directory().ofAnyKeyPorts();
  }

  private void moveAll(Closing closing) {
    List<ClientMover.Order> orders =
        ClientGroup.of(connections()).stream()
            .map(
                group -> new ClientMover.Order(group, FakeNode.node(FakeNode.OTHER, 7002), closing))
            .toList();
    mover.send(orders, Duration.ZERO, Duration.ZERO).join();
  }

  /** Returns after the timers of the connections' loop that are due within this time. */
  private void letPass(Duration time) {
    CompletableFuture<Void> passed = new CompletableFuture<>();
    connections().getFirst().schedule(() -> passed.complete(null), time);
    passed.join();
  }

  private void block(RawClient client, int seconds) throws IOException {
    client.send("BLPOP jobs " + seconds + "\r\n");
    port.awaitInLoop(() -> connections().stream().anyMatch(each -> each.session().isBlocked()));
  }

  @Test
  void movingWaitsForTheEndOfAWatch() throws IOException {
    try (RawClient client = connect("Lettuce")) {
      client.exchange("WATCH k\r\n", OK);
      moveAll(Closing.NEVER);
      letPass(Duration.ofMillis(400));
      client.exchange("GET k\r\n", NIL);
      client.exchange("UNWATCH\r\n", OK + MOVING);
    }
  }

  @Test
  void movingWaitsForExec() throws IOException {
    try (RawClient client = connect("Lettuce")) {
      client.exchange("MULTI\r\n", OK);
      moveAll(Closing.NEVER);
      client.exchange("SET k v\r\n", "+QUEUED\r\n");
      client.exchange("EXEC\r\n", "*1\r\n" + OK + MOVING);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Lettuce,WATCH k",
    "Lettuce,MULTI",
    "ioredis,MULTI",
    "node-redis,WATCH k",
    "node-redis,SELECT 1",
    "node-redis,SUBSCRIBE news"
  })
  void whatCrossesMovingAndWouldBeLostIsNotAnswered(String library, String request)
      throws IOException {
    try (RawClient client = connect(library)) {
      moveAll(Closing.NEVER);
      client.expect(MOVING);
      client.send("SET a 1\r\n" + request + "\r\nSET b 1\r\n");
      assertEquals(OK, client.readToEnd());
      assertEquals(1, port.node.requests.size());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"node-redis", "redis-py"})
  void aTransactionThatCrossesMovingRunsIfTheLibraryCompletesIt(String library) throws IOException {
    try (RawClient client = connect(library)) {
      moveAll(Closing.NEVER);
      client.expect(MOVING);
      client.exchange("MULTI\r\nSET k v\r\nEXEC\r\n", OK + "+QUEUED\r\n*1\r\n" + OK);
    }
  }

  @Test
  void lettuceIsGivenNoDelayThatWouldHitItsNextConnection() throws IOException {
    try (RawClient client = connect("Lettuce", "none")) {
      moveAll(Closing.NEVER);
      client.expect(">4\r\n$6\r\nMOVING\r\n:1\r\n:0\r\n" + NIL);
    }
  }

  @ParameterizedTest
  @CsvSource({"go-redis,SELECT 0", "node-redis,SELECT 1", "Lettuce,CLIENT LEVELS READ one"})
  void aClientThatWouldLoseSomethingGetsNoMoving(String library, String request)
      throws IOException {
    try (RawClient client = connect(library)) {
      client.exchange(request + "\r\n", OK);
      moveAll(Closing.NEVER);
      letPass(Duration.ofMillis(400));
      client.exchange("PING\r\n", PONG);
      assertEquals(0, mover.notifiedCount());
    }
  }

  @Test
  void aBlockingCommandLastsItsTimeOnANodeThatRunsOn() throws IOException {
    try (RawClient told = connect("Lettuce");
        RawClient closed = connect("go-redis")) {
      long start = System.nanoTime();
      told.send("BLPOP jobs 2\r\n");
      closed.send("BLPOP jobs 2\r\n");
      port.awaitInLoop(() -> connections().stream().allMatch(each -> each.session().isBlocked()));
      moveAll(Closing.WHEN_SAFE);
      assertEquals(NIL, closed.readToEnd());
      told.expect(NIL + MOVING);
      assertTrue(System.nanoTime() - start >= TimeUnit.SECONDS.toNanos(2));
    }
  }

  @Test
  void aStopEndsAWaitAsAtItsTimeoutAndThenSendsMoving() throws IOException {
    try (RawClient client = connect("Lettuce")) {
      block(client, 0);
      moveAll(Closing.NEVER);
      var _ = port.ports.drain();
      client.expect(NIL + MOVING);
    }
  }

  @Test
  void aStopEndsAWaitAsAtItsTimeoutAlsoIfMovingIsNotSafe() throws IOException {
    try (RawClient client = connect("go-redis")) {
      block(client, 0);
      moveAll(Closing.NEVER);
      var _ = port.ports.drain();
      assertEquals(NIL, client.readToEnd());
    }
  }

  @Test
  void aLongWaitOfRedisPyIsKeptAliveAndItsPoolGetsNoMoving() throws IOException {
    try (RawClient waiter = connect("redis-py");
        RawClient other = connect("redis-py")) {
      assertTrue(ClientGroup.of(connections()).getFirst().isNotified());
      block(waiter, 0);
      waiter.expect(">2\r\n$8\r\nMIGRATED\r\n:0\r\n");
      moveAll(Closing.NEVER);
      letPass(Duration.ofMillis(400));
      other.exchange("PING\r\n", PONG);
      assertEquals(0, mover.notifiedCount());
    }
  }

  @Test
  void aStopWaitsForATransactionBeyondTheTimeThatItLeavesOthers() throws Exception {
    try (RawClient client = connect("Jedis")) {
      client.exchange("MULTI\r\n", OK);
      Thread stop = Thread.ofPlatform().start(() -> port.ports.drainWithin(Duration.ofSeconds(20)));
      letPass(Duration.ofMillis(5_500));
      assertTrue(stop.isAlive());
      client.send("SET k v\r\nEXEC\r\n");
      assertEquals("+QUEUED\r\n*1\r\n" + OK, client.readToEnd());
      client.closeOutput();
      stop.join();
    }
  }

  @Test
  void aClientOfTransactionsMustNotDropItsConnectionsByItself() throws IOException {
    try (RawClient client = connect("Jedis")) {
      assertTrue(ClientGroup.of(connections()).getFirst().mayDisconnect());
      client.exchange("MULTI\r\nDISCARD\r\n", OK + OK);
      assertFalse(ClientGroup.of(connections()).getFirst().mayDisconnect());
    }
  }
}
