package io.starling.node.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.metrics.LoopCounter;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Evaluation.NotServed;
import io.starling.node.replication.protocol.Evaluation.Reason;
import io.starling.node.replication.protocol.Evaluation.Taken;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.replication.protocol.SegmentPause;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.participant.LockQueue;
import io.starling.node.transaction.participant.LockTable;
import io.starling.node.transaction.participant.LockWait;
import io.starling.storage.id.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Desks of several nodes under virtual time: the primary moves, each node learns of it at another
 * moment, single requests are refused or wait for locks, and links keep their order and nothing
 * else. Whatever happens, the writes of a connection are evaluated in the order in which it sent
 * them, and its reads see those before them and none behind them.
 */
@Tag("long")
class PipelineSimulationTest {
  private static final int SEEDS = 400;
  private static final int NODES = 3;
  private static final int CONNECTIONS = 4;
  private static final int REQUESTS = 60;
  private static final int REQUESTS_A_READ = 4;
  private static final int READS = CONNECTIONS * (REQUESTS / REQUESTS_A_READ);
  private static final int SEGMENT = 7;
  private static final long MICRO = 1_000;
  private static final long MILLI = 1_000_000;
  private static final long TICK_NANOS = 10 * MILLI;
  private static final long ROUND_NANOS = 1_000 * MILLI;

  private record Event(long atNanos, long ticket, Runnable action) {}

  private record Read(long connection, int number, long seen) {}

  private static final class World {
    final Random random;
    final PriorityQueue<Event> events =
        new PriorityQueue<>(
            Comparator.comparingLong(Event::atNanos).thenComparingLong(Event::ticket));
    final List<Place> places = new ArrayList<>();
    final TreeMap<Long, NavigableSet<Integer>> writes = new TreeMap<>();
    final List<Read> reads = new ArrayList<>();
    long nanos;
    long tickets;
    int primary;
    int evaluated;
    int failed;
    int failedWrites;
    int answered;
    int forwards;

    /** Until when no answer or refusal arrives, though all are heard of. */
    long stalledUntilNanos;

    /** A bug on purpose: nodes treat what was forwarded to them like requests of clients. */
    boolean passesOn;

    World(long seed) {
      random = new Random(seed);
      for (int i = 0; i < NODES; i++) {
        places.add(new Place(this, i));
      }
    }

    Now now() {
      return new Now(nanos, 0);
    }

    void in(long delayNanos, Runnable action) {
      events.add(new Event(nanos + delayNanos, tickets++, action));
    }

    void run(long untilNanos) {
      while (!events.isEmpty() && events.peek().atNanos() <= untilNanos) {
        Event next = events.remove();
        nanos = next.atNanos();
        next.action().run();
      }
    }

    void movePrimary() {
      primary = random.nextInt(NODES);
      for (Place place : places) {
        int told = primary;
        in(random.nextLong(4 * MILLI), () -> place.learn(told));
      }
      in(random.nextLong(10 * MILLI), this::movePrimary);
    }

    void evaluate(SegmentRequest request) {
      int number = Integer.parseInt(new String(request.arguments().get(2), StandardCharsets.UTF_8));
      int before = writesOf(request.connection()).last();
      assertTrue(before < number, number + " was evaluated after " + before);
      writesOf(request.connection()).add(number);
      evaluated++;
    }

    /** The numbers of those that were evaluated, and 0. */
    NavigableSet<Integer> writesOf(long connection) {
      return writes.computeIfAbsent(connection, _ -> new TreeSet<>(List.of(0)));
    }

    /** Only in the end is it known which writes were turned away. */
    void judgeReads() {
      for (Read read : reads) {
        long latest = writesOf(read.connection()).lower(read.number());
        assertEquals(latest, read.seen(), "what a read saw");
      }
    }

    void ask(Place place, long connection, int number) {
      boolean isRead = number % REQUESTS_A_READ == 0;
      String command = isRead ? "GET" : "SET";
      List<byte[]> words = List.of(bytes(command), bytes("k"), bytes(Integer.toString(number)));
      place.dispatcher.serve(
          new SegmentRequest(SEGMENT, words, Levels.DEFAULT, connection),
          reply -> {
            count(reply, isRead);
            if (reply instanceof Reply.Number(long seen)) {
              reads.add(new Read(connection, number, seen));
            }
          },
          now());
      if (number < REQUESTS) {
        long pause = random.nextInt(8) == 0 ? random.nextLong(5 * MILLI) : random.nextLong(MICRO);
        in(pause, () -> ask(place, connection, number + 1));
      }
    }

    private void count(Reply reply, boolean ofRead) {
      answered++;
      if (reply instanceof Reply.Failure failure) {
        assertEquals(ErrorCode.CLUSTERDOWN, failure.code());
        failed++;
        failedWrites += ofRead ? 0 : 1;
      }
    }

    private static byte[] bytes(String text) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
  }

  /** A node: its desk, and what it believes. */
  private static final class Place implements DispatcherHost, LockQueue.Server {
    final LockQueue locks = new LockQueue(new LockTable(1, () -> {}), this);
    final World world;
    final int index;
    final RequestDispatcher dispatcher;
    final long[] linkFreeNanos = new long[NODES];
    int believed;

    Place(World world, int index) {
      this.world = world;
      this.index = index;
      this.dispatcher =
          new RequestDispatcher(
              this, DispatcherSettings.DEFAULT, /* firstId= */ 0, 1, new LoopCounter());
    }

    void learn(int primary) {
      believed = primary;
      if (primary != index) {
        locks.handBack();
      }
      dispatcher.adopted(SEGMENT, node(primary), world.now());
    }

    void tick() {
      dispatcher.tick(world.now());
      world.in(TICK_NANOS, this::tick);
    }

    @Override
    public Evaluation submit(SegmentRequest request, ReplyReceiver reply, Now now) {
      if (world.primary != index || believed != index) {
        locks.handBack();
        return new NotServed(Reason.NOT_PRIMARY, believed == index ? null : node(believed));
      }
      if (locks.holdsBack(request, reply, world.nanos)) {
        return new Taken();
      }
      if (world.random.nextInt(20) == 0) {
        return new NotServed(Reason.OPENING, null);
      }
      if (!(reply instanceof LockWait) && world.random.nextInt(20) == 0) {
        locks.add(locks.waitOf(request, reply, world.nanos));
        resumeSoon();
        return new Taken();
      }
      Reply answer;
      if (request.mayWrite()) {
        world.evaluate(request);
        answer = Reply.OK;
      } else {
        answer = new Reply.Number(world.writesOf(request.connection()).last());
      }
      world.in(world.random.nextLong(MILLI), () -> reply.receive(answer));
      return new Taken();
    }

    @Override
    public boolean isBacklogged(SegmentRequest request) {
      return false;
    }

    @Override
    public boolean resubmit(LockWait wait) {
      return world.primary == index
          && believed == index
          && submit(wait.request(), wait, world.now()) instanceof Taken;
    }

    @Override
    public void resumeSoon() {
      world.in(world.random.nextLong(3 * MILLI), locks::resume);
    }

    @Override
    public void heard(NodeId node, Now now) {}

    @Override
    public SegmentPause pauseOf(int segment) {
      return SegmentPause.NONE;
    }

    @Override
    public boolean isSilent(NodeId node) {
      return false;
    }

    @Override
    public boolean send(NodeId to, ForwardMessage message) {
      int target = (int) to.low();
      long arrives =
          Math.max(linkFreeNanos[target], world.nanos + world.random.nextLong(300 * MICRO));
      if (!(message instanceof Forward)) {
        arrives = Math.max(arrives, world.stalledUntilNanos);
      }
      linkFreeNanos[target] = arrives;
      Place other = world.places.get(target);
      world.in(arrives - world.nanos, () -> other.receive(node(index), message));
      return true;
    }

    private void receive(NodeId from, ForwardMessage message) {
      if (message instanceof Forward forward) {
        world.forwards++;
        if (world.passesOn) {
          ReplyReceiver sendBack = reply -> send(from, new Answer(forward.id(), reply));
          dispatcher.serve(forward.request(), sendBack, world.now());
        } else {
          dispatcher.serveForwarded(from, forward, world.now());
        }
      } else {
        dispatcher.answered(message, world.now());
      }
    }

    @Override
    public void tryAgainSoon() {
      world.in(0, () -> dispatcher.tryAgain(world.now()));
    }

    @Override
    public NodeId self() {
      return node(index);
    }

    @Override
    public long nanos() {
      return 0;
    }

    @Override
    public Duration lockTimeout() {
      return Duration.ofMinutes(1);
    }

    @Override
    public void runLarge(SegmentRequest request, ReplyReceiver reply) {
      throw new AssertionError("no request is outgrown");
    }

    @Override
    public @Nullable NodeId primaryOf(int segment) {
      return node(believed);
    }

    @Override
    public void tellWhoLeads(NodeId asker, int segment) {}

    @Override
    public void answeredElsewhere(int segment) {}

    @Override
    public boolean readConfirmed(SegmentRequest request, ReadReceiver receiver, Now now) {
      return false;
    }

    @Override
    public boolean spreadsReads(int segment) {
      return false;
    }

    @Override
    public void turnedAway(SegmentRequest request) {}

    private static NodeId node(int index) {
      return new NodeId(0, index);
    }
  }

  @Test
  void writesOfAConnectionKeepTheirOrderWhileThePrimaryMoves() {
    assertEquals(0, turnedAway(Duration.ZERO));
  }

  /** As a node does that has just begun, when the busiest segments come to it. */
  @Test
  void noneIsTurnedAwayBecauseNodesAnswerHalfASecondLate() {
    assertEquals(0, turnedAway(Duration.ofMillis(500)));
  }

  /** What was held up reaches a node that has been the primary before, and is it again. */
  @Test
  void noneIsOvertakenWhileALinkStallsForMostOfTheTimeThatARequestHas() {
    assertEquals(0, turnedAway(Duration.ofMillis(1_200)));
  }

  @Test
  void thoseThatRunOutOfTimeAreNotAppliedAndTheRestKeepTheirOrder() {
    assertTrue(turnedAway(Duration.ofMillis(2_500)) > 0);
  }

  /** Plays all seeds; in each, answers stall for so long while the clients ask. */
  private static int turnedAway(Duration stall) {
    int failed = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      World world = new World(seed);
      try {
        world.places.forEach(Place::tick);
        world.movePrimary();
        world.in(5 * MILLI, () -> world.stalledUntilNanos = world.nanos + stall.toNanos());
        for (long connection = 1; connection <= CONNECTIONS; connection++) {
          world.ask(world.places.get(world.random.nextInt(NODES)), connection, /* number= */ 1);
        }
        world.run(Duration.ofSeconds(3).toNanos());
        world.judgeReads();
        assertEquals(CONNECTIONS * REQUESTS, world.answered, "answers");
        assertEquals(
            CONNECTIONS * REQUESTS - READS,
            world.evaluated + world.failedWrites,
            "each write once");
      } catch (AssertionError wrong) {
        throw new AssertionError("seed " + seed + ": " + wrong.getMessage(), wrong);
      }
      failed += world.failed;
    }
    return failed;
  }

  @Test
  void requestsDoNotGoRoundWhileNodesTakeEachOtherForThePrimary() {
    int ticks = NODES * (int) (ROUND_NANOS / TICK_NANOS);
    int asked = forwardsInTheRound(/* passesOn= */ false);
    assertTrue(asked > 1 && asked <= ticks, asked + " forwards in " + ticks + " ticks");

    int round = forwardsInTheRound(/* passesOn= */ true);
    assertTrue(round > 10 * ticks, "a request that goes round is not noticed: " + round);
  }

  /** As Redis-Raft did after failovers: each node thinks that the next one leads, and none does. */
  private static int forwardsInTheRound(boolean passesOn) {
    World world = new World(/* seed= */ 1);
    world.passesOn = passesOn;
    world.primary = NODES;
    world.places.forEach(place -> place.learn((place.index + 1) % NODES));
    world.places.forEach(Place::tick);
    world.ask(world.places.getFirst(), /* connection= */ 1, REQUESTS);
    world.run(ROUND_NANOS);
    return world.forwards;
  }
}
