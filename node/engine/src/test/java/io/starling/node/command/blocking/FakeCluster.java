package io.starling.node.command.blocking;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Outgrown;
import io.starling.node.command.Words;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Nodes whose requests are answered at once. Each key is a number, in the segment of that number
 * modulo 3. Tests deliver the wake-ups, and let time pass.
 */
class FakeCluster {
  static final long MILLI = 1_000_000;

  /** What the primaries have sent, and no test has delivered. */
  final Deque<WaiterId> wakeUps = new ArrayDeque<>();

  final List<FakePrimary> segments =
      Stream.generate(() -> new FakePrimary(() -> this.now, wakeUps::add)).limit(3).toList();
  final List<Node> nodes = List.of(new Node(0), new Node(1));
  final Set<Integer> down = new TreeSet<>();

  /** The commands that ran as transactions. */
  final List<String> transactions = new ArrayList<>();

  Runnable afterRequest = () -> {};
  Runnable beforeTransaction = () -> {};
  IntConsumer afterNumberedRequest = number -> {};
  long now;
  int level = FeatureLevel.ELASTIC;
  int requests;
  int lostRequest;

  /** Attempts that would take data outgrow their turn. */
  boolean outgrows;

  private final List<Worker> workers = new ArrayList<>();
  private long sequence;

  final class Node implements LocalWaits.Host {
    final LocalWaits waits = new LocalWaits(this);
    private final int index;
    private long tickAtNanos = Long.MAX_VALUE;

    Node(int index) {
      this.index = index;
    }

    @Override
    public long nanos() {
      // Each node has a clock of its own.
      return now - index * 7_777L * MILLI;
    }

    @Override
    public int featureLevel() {
      return level;
    }

    @Override
    public int segmentOfKey(byte[] key) {
      return Integer.parseInt(new String(key, US_ASCII)) % segments.size();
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
    public void submit(int segment, int database, List<byte[]> arguments, Consumer<Reply> reply) {
      assertEquals(FeatureLevel.ELASTIC, level, "release 0.2.0 does not know this request");
      send(segment, arguments, reply);
    }

    @Override
    public void scheduleTick() {
      tickAtNanos = now + LocalWaits.TICK.toNanos();
    }
  }

  private void send(int segment, List<byte[]> arguments, Consumer<Reply> receiver) {
    assertTrue(requests < 100_000, "endless requests");
    Reply reply =
        ++requests == lostRequest
            ? Reply.failure(ErrorCode.UNKNOWN, "lost")
            : evaluate(segment, arguments);
    afterNumberedRequest.accept(requests);
    Runnable next = afterRequest;
    afterRequest = () -> {};
    next.run();
    receiver.accept(reply);
  }

  private Reply evaluate(int segment, List<byte[]> arguments) {
    if (down.contains(segment)) {
      return Reply.failure(ErrorCode.CLUSTERDOWN, "no primary");
    }
    FakePrimary primary = segments.get(segment);
    if (outgrows && FakePrimary.isAttempt(arguments)) {
      int savepoint = primary.view.savepoint();
      Reply found = CommandTable.evaluate(primary.view, WaitRequest.commandOf(arguments));
      primary.view.rollBackTo(savepoint);
      if (!found.equals(Reply.NIL_ARRAY)) {
        return Outgrown.REPLY;
      }
    }
    return primary.evaluate(arguments);
  }

  final class Worker implements BlockedCommand.Driver {
    final BlockedCommand command;

    /** The words of its reply. */
    @Nullable String answer;

    private final Node node;
    private final long connection = ++sequence;
    private final long startedNanos = now;
    private final List<Long> numbers = new ArrayList<>();
    private long timerNanos = Long.MAX_VALUE;

    Worker(int node, String line) {
      this.node = nodes.get(node);
      List<byte[]> arguments = Words.of(line.split(" "));
      BlockingCall call = BlockingCall.of(CommandTable.forSegment(arguments), arguments);
      command = new BlockedCommand(call, this.node.waits, this);
      workers.add(this);
      command.advance();
    }

    /** Wakes the registration that its n-th first attempt has made. */
    void wake(int part) {
      node.waits.wake(numbers.get(part));
    }

    @Nullable String poppedKey() {
      return answer == null ? null : answer.split(" ", -1)[0];
    }

    @Override
    public long elapsedNanos() {
      return now - startedNanos;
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
      numbers.add(WaitRequest.decode(arguments).waiter().number());
      send(segment, arguments, receiver);
    }

    /** Evaluates the command at the segment of its first key. */
    @Override
    public void runAcrossSegments(List<byte[]> arguments, Consumer<Reply> reply) {
      transactions.add(
          arguments.stream().map(word -> new String(word, US_ASCII)).collect(joining(" ")));
      Runnable before = beforeTransaction;
      beforeTransaction = () -> {};
      before.run();
      byte[] key = BlockingCall.of(CommandTable.forSegment(arguments), arguments).keys().getFirst();
      reply.accept(segments.get(node.segmentOfKey(key)).evaluate(arguments));
    }

    @Override
    public void setTimer(long elapsedNanos) {
      timerNanos = startedNanos + elapsedNanos;
    }

    @Override
    public void blocked() {}

    @Override
    public void finished(Reply reply) {
      assertNull(answer, "answered twice");
      answer = wordsOf(reply);
    }
  }

  private static String wordsOf(Reply reply) {
    return switch (reply) {
      case Reply.Array(List<Reply> items) ->
          items.stream().map(FakeCluster::wordsOf).collect(joining(" "));
      case Reply.Aggregate aggregate -> wordsOf(new Reply.Array(aggregate.items()));
      case Reply.Bulk(byte[] bytes) -> new String(bytes, US_ASCII);
      case Reply.Failure failure -> failure.code().name();
      default -> reply.equals(Reply.NIL_ARRAY) ? "nil" : reply.toString();
    };
  }

  /** Runs a command whose second word is its key. */
  void run(String line) {
    String[] words = line.split(" ");
    segments.get(Integer.parseInt(words[1]) % segments.size()).evaluate(Words.of(words));
  }

  void push(int... keys) {
    for (int key : keys) {
      run("lpush " + key + " job");
    }
  }

  void deliverWakeUps() {
    for (int left = 1_000; !wakeUps.isEmpty(); left--) {
      assertTrue(left > 0, "endless wake-ups");
      WaiterId waiter = wakeUps.remove();
      nodes.get((int) waiter.node().low()).waits.wake(waiter.number());
    }
  }

  /** Runs the timers that become due, but delivers no wake-up. */
  void pass(long millis) {
    for (long i = 0; i < millis; i++) {
      now += MILLI;
      segments.forEach(segment -> segment.waits().tick());
      for (Node node : nodes) {
        if (now >= node.tickAtNanos) {
          node.tickAtNanos = Long.MAX_VALUE;
          node.waits.tick();
        }
      }
      for (Worker worker : workers) {
        if (now >= worker.timerNanos) {
          worker.timerNanos = Long.MAX_VALUE;
          worker.command.advance();
        }
      }
    }
  }
}
