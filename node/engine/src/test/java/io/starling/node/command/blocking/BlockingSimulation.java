package io.starling.node.command.blocking;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Outgrown;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.storage.entry.Key;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Consumers and a producer on the real evaluators, wait queues and {@link BlockedCommand}, over a
 * seeded network. Odd seeds lose wake-ups and replies, refuse requests, deliver attempts late, send
 * guarded attempts back, change epochs, kill clients, let attempts outgrow their turn and have
 * large requests hold keys. In every second pair of seeds, most pops have so many keys that they
 * share lines.
 */
final class BlockingSimulation {
  private static final long MILLI = 1_000_000;
  private static final long BUSY_MILLIS = 8_000;
  private static final long END_MILLIS = 14_000;
  private static final int KEYS = 8;

  /** The tickets of a line may be early by a reply's delay and the resolution of the clock. */
  private static final long TICKET_ERROR_NANOS = 6 * MILLI;

  private static final Reply UNKNOWN = Reply.failure(ErrorCode.UNKNOWN, "lost");

  private static final Reply DOWN = Reply.failure(ErrorCode.CLUSTERDOWN, "no primary");

  private record Event(long nanos, long order, Runnable task) {}

  private final Random random;
  private final boolean faulty;
  private final boolean wide;
  private final int level;
  private final int keyCount;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::order));
  private final List<Segment> segments = List.of(new Segment(), new Segment());
  private final List<Node> nodes = List.of(new Node(0), new Node(1), new Node(2));
  private final Map<Long, Client> clients = new TreeMap<>();
  private final List<String> history = new ArrayList<>();
  private final int[] lengths = new int[KEYS];
  private final long[] idleSinceNanos = new long[KEYS];

  /** When each list last went from empty to filled. */
  private final long[] filledNanos = new long[KEYS];

  private final long[] heldUntilNanos = new long[KEYS];
  private long now;
  private long sequence;

  BlockingSimulation(long seed) {
    random = new Random(seed);
    faulty = seed % 2 == 1;
    wide = seed % 4 >= 2;
    level = seed % 8 < 2 ? FeatureLevel.ELASTIC - 1 : FeatureLevel.ELASTIC;
    keyCount = wide ? KEYS : KEYS / 2;
    segments.forEach(segment -> segment.primary.view.setFeatureLevel(level));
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
    segments.forEach(each -> assertEquals(0, each.primary.heldReplies(), "replies held for ever"));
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
    int key = random.nextInt(keyCount);
    if (now > heldUntilNanos[key]) {
      push(key, 1 + random.nextInt(3));
      if (level == FeatureLevel.ELASTIC && fault(5)) {
        hold(key, random.nextInt(2_000));
      }
    }
    if (fault(10)) {
      segments.get(random.nextInt(2)).primary.beginEpoch();
    }
    if (fault(10)) {
      nodes.forEach(node -> after(1, () -> node.waits.epochChanged(any -> true)));
    }
    if (fault(3)) {
      nodes.get(random.nextInt(nodes.size())).restart();
    }
    for (Client client : List.copyOf(clients.values())) {
      if (random.nextInt(20) == 0) {
        after(random.nextInt(10), () -> client.ifAlive(client::interrupt));
      }
    }
    if (now < BUSY_MILLIS * MILLI) {
      after(random.nextInt(400), this::act);
    }
  }

  private void push(int key, int count) {
    if (lengths[key] == 0) {
      idleSinceNanos[key] = now;
      filledNanos[key] = now;
    }
    lengths[key] += count;
    segments.get(key % 2).evaluate(words("rpush " + key + (" e" + sequence).repeat(count)));
  }

  private void hold(int key, long millis) {
    Set<Key> held = segments.get(key % 2).primary.held;
    Key name = Key.of(new byte[] {(byte) ('0' + key)});
    held.add(name);
    heldUntilNanos[key] = now + millis * MILLI;
    after(millis, () -> held.remove(name));
  }

  private boolean wasEmptySince(int key, long nanos) {
    return lengths[key] == 0 || filledNanos[key] >= nanos;
  }

  private void tick() {
    segments.forEach(segment -> segment.primary.waits().tick());
    long patienceNanos = (faulty ? 5_500 : 200) * MILLI;
    for (Client client : clients.values()) {
      for (int key : client.keys) {
        assertFalse(
            lengths[key] > 0
                && now
                        - Math.max(
                            idleSinceNanos[key], Math.max(client.startedNanos, client.heldUntil()))
                    > patienceNanos,
            "a client waits beside an element");
      }
    }
    after(20, this::tick);
  }

  /** An event loop, whose requests belong to no connection and may pass each other. */
  private final class Node implements LocalWaits.Host {
    private final int index;
    private LocalWaits waits = new LocalWaits(this);

    Node(int index) {
      this.index = index;
    }

    void restart() {
      waits = new LocalWaits(this);
      for (Client client : List.copyOf(clients.values())) {
        if (client.node == this) {
          clients.remove(client.number);
          after(1, BlockingSimulation.this::startClient);
        }
      }
    }

    private void unlessRestarted(long millis, Runnable task) {
      LocalWaits before = waits;
      after(
          millis, () -> Optional.of(task).filter(any -> waits == before).ifPresent(Runnable::run));
    }

    @Override
    public long nanos() {
      return now + index * 1_234L * MILLI;
    }

    @Override
    public int featureLevel() {
      return level;
    }

    @Override
    public int segmentOfKey(byte[] key) {
      return key[0] % 2;
    }

    @Override
    public void refreshLayout(int segment, Consumer<Reply> reply) {
      throw new AssertionError("no key moves here");
    }

    @Override
    public WaiterId nextWaiter() {
      return new WaiterId(new NodeId(1, index), ++sequence);
    }

    @Override
    public void submit(
        int segment, int database, List<byte[]> arguments, Consumer<Reply> receiver) {
      assertEquals(FeatureLevel.ELASTIC, level, "release 0.2.0 does not know this request");
      unlessRestarted(
          random.nextInt(5),
          () -> {
            Reply reply = fault(5) ? DOWN : segments.get(segment).evaluate(arguments);
            unlessRestarted(random.nextInt(fault(10) ? 300 : 5), () -> receiver.accept(reply));
          });
    }

    @Override
    public void scheduleTick() {
      unlessRestarted(LocalWaits.TICK.toMillis(), waits::tick);
    }
  }

  private final class Segment {
    private final FakePrimary primary = new FakePrimary(() -> now, this::wake);

    /**
     * The model of the queues: single waiters and their keys, in the order in which they blocked.
     */
    private final Map<WaiterId, List<byte[]>> line = new LinkedHashMap<>();

    private void wake(WaiterId waiter) {
      Node node = nodes.get((int) waiter.node().low());
      if (!fault(30)) {
        after(random.nextInt(5), () -> node.waits.wake(waiter.number()));
      }
    }

    Reply evaluate(List<byte[]> arguments) {
      primary.view.setQuietNanos(fault(30) ? 0 : Long.MAX_VALUE);
      return primary.evaluate(arguments);
    }

    Reply serve(List<byte[]> arguments) {
      WaitRequest request = WaitRequest.decode(arguments);
      Reply reply = evaluate(arguments);
      if (reply instanceof Reply.Array popped && !faulty && !wide && request.ticket() > 0) {
        byte[] key = ((Reply.Bulk) popped.items().getFirst()).bytes();
        assertEquals(firstInLine(key), request.waiter(), "served out of turn");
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
  }

  private final class Client implements BlockedCommand.Driver {
    private final long number = sequence++;
    private final long startedNanos = now;
    private final int[] keys =
        random
            .ints(wide && random.nextInt(4) > 0 ? 12 : 1 + random.nextInt(3), 0, keyCount)
            .toArray();
    private final long timeoutMillis = random.nextBoolean() ? 0 : 125L * (1 + random.nextInt(4));
    private final long connection;
    private final Node node;
    private final BlockedCommand command;

    /** What it must be answered, once an attempt has taken an element. */
    private @Nullable Reply owed;

    private long blockedNanos = Long.MAX_VALUE;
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
      node = nodes.get((int) (connection % nodes.size()));
      command = new BlockedCommand(call, node.waits, this);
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

    long heldUntil() {
      return Arrays.stream(keys).mapToLong(key -> heldUntilNanos[key]).max().orElseThrow();
    }

    @Override
    public int featureLevel() {
      return level;
    }

    @Override
    public int database() {
      return 0;
    }

    @Override
    public AttemptId nextAttempt() {
      return new AttemptId(connection, ++sequence);
    }

    @Override
    public void submit(int segment, List<byte[]> arguments, Consumer<Reply> receiver) {
      boolean attempt = FakePrimary.isAttempt(arguments);
      assertFalse(attempt && (attempting || owed != null), "a second pop");
      attempting |= attempt;
      arrivalNanos = Math.max(arrivalNanos, now + random.nextInt(5) * MILLI);
      events.add(
          new Event(arrivalNanos, sequence++, () -> arrive(segment, arguments, attempt, receiver)));
    }

    private void arrive(
        int segment, List<byte[]> arguments, boolean attempt, Consumer<Reply> receiver) {
      if (attempt && !WaitRequest.decode(arguments).hasTicket() && now < heldUntil()) {
        after(10, () -> arrive(segment, arguments, true, receiver));
        return;
      }
      Reply reply = deliver(segments.get(segment), arguments, attempt);
      after(
          random.nextInt(fault(10) ? 300 : 5),
          () -> {
            attempting &= !attempt;
            ifAlive(() -> receiver.accept(reply));
          });
    }

    private Reply deliver(Segment segment, List<byte[]> arguments, boolean attempt) {
      boolean recall = FakePrimary.nameOf(arguments).equals(WaitRequest.RECALL);
      if (fault(5)) {
        return DOWN;
      }
      if (attempt && level == FeatureLevel.ELASTIC && fault(5)) {
        return Outgrown.REPLY;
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
      if (reply instanceof Reply.Array popped) {
        int key = took(popped);
        if (!faulty && WaitRequest.decode(arguments).hasTicket()) {
          clients.values().forEach(other -> assertFalse(other.isBefore(this, key), "overtook"));
        }
      }
      return reply;
    }

    private boolean isBefore(Client served, int key) {
      return owed == null
          && blockedNanos < served.startedNanos - TICKET_ERROR_NANOS
          && Arrays.stream(keys).anyMatch(own -> own == key);
    }

    private int took(Reply.Array popped) {
      assertTrue(owed == null && !answered, "an element was taken for nobody");
      owed = popped;
      int key = ((Reply.Bulk) popped.items().getFirst()).bytes()[0] - '0';
      boolean maySkip = interrupted || elapsedNanos() > 900 * MILLI || heldUntil() > startedNanos;
      for (int i = 0; !maySkip && keys[i] != key; i++) {
        assertTrue(wasEmptySince(keys[i], startedNanos), "passed a list that had elements");
      }
      lengths[key]--;
      idleSinceNanos[key] = now;
      return key;
    }

    @Override
    public void runAcrossSegments(List<byte[]> arguments, Consumer<Reply> receiver) {
      attempting = true;
      after(
          random.nextInt(fault(20) ? 1_500 : 20),
          () -> {
            Reply reply = segments.get(arguments.get(1)[0] % 2).evaluate(arguments);
            if (reply instanceof Reply.Array popped) {
              took(popped);
            }
            attempting = false;
            ifAlive(() -> receiver.accept(reply));
          });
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
      blockedNanos = now;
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
        assertTrue(
            interrupted || Arrays.stream(keys).allMatch(key -> wasEmptySince(key, startedNanos)),
            "timed out beside an element that was there before it");
      }
      history.add(number + (reply instanceof Reply.Array ? " served at " : " ended at ") + now);
      after(random.nextInt(50), () -> new Client(connection).command.advance());
    }
  }
}
