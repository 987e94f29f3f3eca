package io.starling.node.command.blocking;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Effect;
import io.starling.node.command.FakeSegment;
import io.starling.node.command.PrimaryState;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.observe.WakeChain;
import io.starling.node.command.observe.WatchTable;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.table.CommandTable;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Consumers and a producer on the real evaluators, wait queues and {@link BlockedCommand}, over a
 * seeded network. Odd seeds lose wake-ups and replies, refuse requests, deliver attempts late, send
 * guarded attempts back, change epochs and kill clients.
 */
final class BlockingSimulation {
  private static final long MILLI = 1_000_000;
  private static final long BUSY_MILLIS = 8_000;
  private static final long END_MILLIS = 14_000;
  private static final int KEYS = 4;
  private static final Reply UNKNOWN = Reply.failure(ErrorCode.UNKNOWN, "lost");

  private record Event(long nanos, long order, Runnable task) {}

  private final Random random;
  private final boolean faulty;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::order));
  private final List<Segment> segments = List.of(new Segment(), new Segment());
  private final Map<Long, Client> clients = new TreeMap<>();
  private final List<String> history = new ArrayList<>();
  private final int[] lengths = new int[KEYS];
  private final long[] idleSinceNanos = new long[KEYS];
  private long now;
  private long sequence;
  private int heldReplies;

  BlockingSimulation(long seed) {
    random = new Random(seed);
    faulty = seed % 2 == 1;
  }

  /** Returns what the clients were answered. */
  List<String> run() {
    for (int i = 0; i < 6; i++) {
      after(random.nextInt(100), this::startClient);
    }
    after(1, this::act);
    after(20, this::tick);
    while (now < END_MILLIS * MILLI) {
      Event event = events.remove();
      now = event.nanos();
      event.task().run();
    }
    assertEquals(0, heldReplies, "replies held for ever");
    return history;
  }

  private void after(long millis, Runnable task) {
    events.add(new Event(now + millis * MILLI, sequence++, task));
  }

  private boolean fault(int percent) {
    return faulty && now < BUSY_MILLIS * MILLI && random.nextInt(100) < percent;
  }

  private static List<byte[]> words(String line) {
    return Stream.of(line.split(" ")).map(word -> word.getBytes(US_ASCII)).toList();
  }

  private void startClient() {
    new Client(sequence++).command.advance();
  }

  private void act() {
    int key = random.nextInt(KEYS);
    int count = 1 + random.nextInt(3);
    idleSinceNanos[key] = lengths[key] == 0 ? now : idleSinceNanos[key];
    lengths[key] += count;
    segments.get(key % 2).evaluate(words("rpush " + key + (" e" + sequence).repeat(count)));
    if (fault(10)) {
      segments.get(random.nextInt(2)).beginEpoch();
    }
    if (fault(10)) {
      clients
          .values()
          .forEach(
              client ->
                  after(1, () -> client.ifAlive(() -> client.command.epochChanged(any -> true))));
    }
    for (Client client : List.copyOf(clients.values())) {
      if (fault(1)) {
        clients.remove(client.number);
        after(1, this::startClient);
      } else if (random.nextInt(20) == 0) {
        after(random.nextInt(10), () -> client.ifAlive(client::interrupt));
      }
    }
    if (now < BUSY_MILLIS * MILLI) {
      after(random.nextInt(400), this::act);
    }
  }

  private void tick() {
    segments.forEach(segment -> segment.waits.tick());
    long patienceNanos = (faulty ? 5_500 : 200) * MILLI;
    for (Client client : clients.values()) {
      for (int key : client.keys) {
        assertFalse(
            lengths[key] > 0
                && now - Math.max(idleSinceNanos[key], client.startedNanos) > patienceNanos,
            "a client waits beside an element");
      }
    }
    after(20, this::tick);
  }

  private final class Segment implements PrimaryState {
    private final FakeSegment view = new FakeSegment(1_000);

    /** The model of the queues: waiters and their keys, in the order in which they blocked. */
    private final Map<WaiterId, List<byte[]>> line = new LinkedHashMap<>();

    private WaitQueues waits = newQueues();

    private WaitQueues newQueues() {
      return new WaitQueues(() -> now, this::wake, (key, type) -> view.typeOf(key) == type);
    }

    void beginEpoch() {
      waits.end();
      waits = newQueues();
    }

    private void wake(WaiterId waiter) {
      Client client = clients.get(waiter.number() - waiter.number() % BlockedCommand.PARTS_MAX);
      if (client != null && !fault(30)) {
        after(random.nextInt(5), () -> client.ifAlive(() -> client.command.wake(waiter.number())));
      }
    }

    Reply evaluate(List<byte[]> arguments) {
      view.leadAs(this);
      view.setNow(1_000 + now / MILLI);
      view.setQuietNanos(fault(30) ? 0 : Long.MAX_VALUE);
      view.effects().clear();
      Reply reply = CommandTable.evaluate(view, arguments);
      for (Effect effect : view.effects()) {
        if (effect instanceof Effect.KeyEvent event) {
          waits.changed(new DatabaseKey(0, event.key()));
        }
      }
      WakeChain chain = waits.settle();
      if (chain != null) {
        heldReplies++;
        chain.whenDone(() -> heldReplies--);
      }
      return reply;
    }

    Reply serve(List<byte[]> arguments) {
      WaitRequest request = WaitRequest.decode(arguments);
      Reply reply = evaluate(arguments);
      if (reply instanceof Reply.Array(List<Reply> popped)) {
        byte[] key = ((Reply.Bulk) popped.getFirst()).bytes();
        lengths[key[0] - '0']--;
        idleSinceNanos[key[0] - '0'] = now;
        if (!faulty && request.ticket() > 0) {
          assertEquals(firstInLine(key), request.waiter(), "served out of turn");
        }
      }
      if (WaitRequest.Blocked.from(reply) != null || reply instanceof Reply.Number) {
        line.put(request.waiter(), request.command().subList(1, request.command().size() - 1));
      } else {
        line.remove(request.waiter());
      }
      return reply;
    }

    private WaiterId firstInLine(byte[] key) {
      return line.entrySet().stream()
          .filter(waiter -> waiter.getValue().stream().anyMatch(own -> Arrays.equals(own, key)))
          .findFirst()
          .orElseThrow()
          .getKey();
    }

    @Override
    public WaitQueues waits() {
      return waits;
    }

    @Override
    public WatchTable watches() {
      throw new AssertionError("nobody watches");
    }

    @Override
    public @Nullable Reply memoryRefusal() {
      return null;
    }
  }

  private final class Client implements BlockedCommand.Driver {
    private final long number = sequence++ * BlockedCommand.PARTS_MAX;
    private final long startedNanos = now;
    private final int[] keys = random.ints(1 + random.nextInt(3), 0, KEYS).toArray();
    private final long timeoutMillis = random.nextBoolean() ? 0 : 125L * (1 + random.nextInt(4));
    private final long connection;
    private final BlockedCommand command;

    /** What it must be answered, once an attempt has taken an element. */
    private @Nullable Reply owed;

    private long arrivalNanos;
    private long timers;
    private boolean attempting;
    private boolean interrupted;
    private boolean answered;

    Client(long connection) {
      this.connection = connection;
      List<byte[]> arguments =
          words(
              "blpop "
                  + Arrays.stream(keys).mapToObj(key -> key + " ").collect(Collectors.joining())
                  + timeoutMillis / 1000.0);
      BlockingCall call =
          BlockingCall.of(Objects.requireNonNull(CommandTable.forSegment(arguments)), arguments);
      command =
          new BlockedCommand(
              call, new WaiterId(new NodeId(1, connection % 2), number), key -> key[0] % 2, this);
      clients.put(number, this);
    }

    void ifAlive(Runnable step) {
      if (clients.containsKey(number)) {
        step.run();
      }
    }

    void interrupt() {
      interrupted = true;
      command.interrupt(Reply.NIL_ARRAY);
    }

    @Override
    public long elapsedNanos() {
      return now - startedNanos;
    }

    @Override
    public int featureLevel() {
      return FeatureLevel.ELASTIC;
    }

    @Override
    public AttemptId nextAttempt() {
      return new AttemptId(connection, ++sequence);
    }

    @Override
    public void submit(int segment, List<byte[]> arguments, Consumer<Reply> receiver) {
      boolean attempt =
          Objects.requireNonNull(CommandTable.forSegment(arguments))
              .has(Trait.CARRIES_BLOCKING_COMMAND);
      assertFalse(attempt && (attempting || owed != null), "a second pop");
      attempting |= attempt;
      arrivalNanos = Math.max(arrivalNanos, now + random.nextInt(5) * MILLI);
      events.add(
          new Event(arrivalNanos, sequence++, () -> arrive(segment, arguments, attempt, receiver)));
    }

    private void arrive(
        int segment, List<byte[]> arguments, boolean attempt, Consumer<Reply> receiver) {
      Reply reply = deliver(segments.get(segment), arguments, attempt);
      after(
          random.nextInt(fault(10) ? 300 : 5),
          () -> {
            attempting &= !attempt;
            ifAlive(() -> receiver.accept(reply));
          });
    }

    private Reply deliver(Segment segment, List<byte[]> arguments, boolean attempt) {
      boolean recall = new String(arguments.getFirst(), US_ASCII).equals(WaitRequest.RECALL);
      if (fault(5)) {
        return Reply.failure(ErrorCode.CLUSTERDOWN, "no primary");
      }
      if (attempt && fault(5)) {
        after(random.nextInt(500), () -> serve(segment, arguments));
        return UNKNOWN;
      }
      Reply reply = recall ? segment.evaluate(arguments) : serve(segment, arguments);
      return (attempt || recall) && fault(10) ? UNKNOWN : reply;
    }

    private Reply serve(Segment segment, List<byte[]> arguments) {
      Reply reply = segment.serve(arguments);
      if (reply instanceof Reply.Array) {
        assertTrue(owed == null && !answered, "an element was taken for nobody");
        owed = reply;
      }
      return reply;
    }

    @Override
    public void runAcrossSegments(Consumer<Reply> reply) {
      throw new AssertionError("no command here moves between segments");
    }

    @Override
    public void setTimer(long elapsedNanos) {
      long timer = ++timers;
      events.add(
          new Event(
              Math.max(now, startedNanos + elapsedNanos),
              sequence++,
              () -> {
                if (timer == timers) {
                  ifAlive(command::advance);
                }
              }));
    }

    @Override
    public void blocked() {
      history.add(number + " blocked");
    }

    @Override
    public void finished(Reply reply) {
      assertNotNull(clients.remove(number), "answered twice");
      assertFalse(attempting, "ended with a pop in flight");
      answered = !reply.equals(UNKNOWN);
      if (!answered) {
        assertTrue(interrupted, "gave up a pop in doubt");
      } else if (owed != null) {
        assertEquals(ReceiptsTest.describe(owed), ReceiptsTest.describe(reply));
      } else if (reply instanceof Reply.Failure) {
        assertFalse(history.contains(number + " blocked"), "a passing error ended a wait");
      } else {
        assertTrue(
            interrupted || (timeoutMillis > 0 && elapsedNanos() >= timeoutMillis * MILLI),
            "timed out early");
      }
      history.add(number + (reply instanceof Reply.Array ? " served at " : " ended at ") + now);
      after(random.nextInt(50), () -> new Client(connection).command.advance());
    }
  }
}
