package io.starling.node.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.client.cluster.SegmentPlacement;
import io.starling.node.client.keys.Caller;
import io.starling.node.client.keys.KeyRouting;
import io.starling.node.client.keys.RedirectingRouting;
import io.starling.node.client.keys.ScanCoverage;
import io.starling.node.client.keys.ScanState;
import io.starling.node.client.keys.WholeKeyspace;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.Misrouted;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.routing.ConnectionOrder;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Ordering;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.transaction.Transaction;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Scans at a node that leads all segments but the last, while roles or keys move. */
class ClusterScanTest {
  private static final Duration WINDOW = Duration.ofMinutes(5);
  private static final int SEGMENT_OF_FOO = 11;

  private final FakeNode node = new FakeNode();
  private final Map<Integer, NodeId> primaries = new TreeMap<>(Map.of(15, FakeNode.OTHER));
  private long nowNanos = -1_000;
  private ScanCoverage coverage;
  private RedirectingRouting routing;

  ClusterScanTest() {
    node.placements =
        segment ->
            new SegmentPlacement(
                1, primaries.getOrDefault(segment, FakeNode.SELF), List.of(FakeNode.SELF));
    start(WINDOW);
    set("bar");
  }

  @Test
  void includesAMovedSegmentUntilTheWindowEnds() {
    set("foo");
    moveFoo(FakeNode.OTHER);
    pass(WINDOW.minusSeconds(1));
    assertEquals(List.of("bar", "foo"), new Client().scan("0"));
    pass(Duration.ofSeconds(1));
    assertEquals(List.of("bar"), new Client().scan("0"));
  }

  @Test
  void includesASegmentThatMovedSinceTheLastSample() {
    set("foo");
    primaries.put(SEGMENT_OF_FOO, FakeNode.OTHER);
    assertEquals(List.of("bar", "foo"), new Client().scan("0"));
  }

  @Test
  void omitsASegmentThatMovedEmpty() {
    moveFoo(FakeNode.OTHER);
    set("foo");
    assertEquals(List.of("bar"), new Client().scan("0"));
  }

  @Test
  void includesASegmentThatCouldNotBeCounted() {
    set("foo");
    node.answer = request -> Reply.failure(ErrorCode.CLUSTERDOWN, "no primary");
    moveFoo(FakeNode.OTHER);
    node.answer = node::evaluate;
    assertEquals(List.of("bar", "foo"), new Client().scan("0"));
  }

  @Test
  void scansANewNodeForAnIdleClientToTheEndOfItsIteration() {
    Client idle = new Client();
    moveFoo(FakeNode.THIRD);
    set("foo");
    pass(Duration.ofDays(1));
    assertEquals(List.of("bar", "foo"), idle.scan("0"));
    idle.get();
    assertEquals(List.of("foo"), idle.scan(Long.toString(8L << 32)));
    assertEquals(List.of("bar"), idle.scan("0"));
  }

  @Test
  void leavesAKnownNodeToAnIdleClient() {
    Client idle = new Client();
    set("foo");
    moveFoo(FakeNode.OTHER);
    pass(WINDOW);
    assertEquals(List.of("bar"), idle.scan("0"));
  }

  @Test
  void aJoiningNodeHasLedNothing() {
    node.settled = false;
    start(WINDOW);
    set("foo");
    moveFoo(FakeNode.OTHER);
    assertEquals(List.of("bar"), new Client().scan("0"));
  }

  @Test
  void aWindowOfZeroScansOnlyWhatTheNodeLeads() {
    start(Duration.ZERO);
    Client idle = new Client();
    set("foo");
    moveFoo(FakeNode.THIRD);
    assertEquals(List.of("bar"), idle.scan("0"));
  }

  @Test
  void keysGivesUpIfTransfersSendEveryPassBack() {
    assertEquals(List.of(Misrouted.STALE), keysDuringAnOldMerge(routing));
  }

  @Test
  void onThePlainPortItThenRunsAsATransaction() {
    List<Transaction> transactions = new ArrayList<>();
    node.transactions = (transaction, listener) -> transactions.add(transaction);

    assertEquals(List.of(), keysDuringAnOldMerge(node.routing()));
    assertEquals(1, transactions.size());
  }

  /** Once a pass has read segment 0, that gains keys as release 0.3.0 records it; 20 times. */
  private List<Reply> keysDuringAnOldMerge(KeyRouting port) {
    KnownLayout known = node.layouts();
    int[] previous = {-1};
    node.answer =
        request -> {
          boolean refuses = previous[0] == 0 && request.segment() == 1;
          previous[0] = request.segment();
          int next = known.get().version() + 1;
          if (refuses && next <= 20) {
            var state = known.get().state().toBuilder().setVersion(next).setDescents(next);
            known.learn(new SegmentLayout(state.clearLastDescents().addLastDescents(next).build()));
            return Misrouted.STALE;
          }
          return Reply.array(Reply.Bulk.of("0"), Reply.EMPTY_ARRAY);
        };
    List<byte[]> request = words("KEYS", "*");
    List<Reply> replies = new ArrayList<>();
    new WholeKeyspace(node.spanning(), known, port, new Random(1), new RequestMemory(1 << 20))
        .submit(CommandTable.find(request.getFirst()), request, new Client(), replies::add);
    return replies;
  }

  private void start(Duration window) {
    coverage = new ScanCoverage(node, node, window, () -> nowNanos);
    routing = new RedirectingRouting(node, coverage);
  }

  private void moveFoo(NodeId to) {
    primaries.put(SEGMENT_OF_FOO, to);
    pass(Duration.ofSeconds(1));
  }

  private void pass(Duration time) {
    nowNanos += time.toNanos();
    coverage.sample();
  }

  private void set(String key) {
    int segment = node.layout().segmentOfKey(key.getBytes(UTF_8));
    assertEquals(
        Reply.OK,
        node.evaluate(new SegmentRequest(segment, words("SET", key, "1"), Levels.DEFAULT)));
  }

  private static List<byte[]> words(String... words) {
    return Stream.of(words).map(word -> word.getBytes(UTF_8)).toList();
  }

  private final class Client implements Caller {
    private final ScanState state = new ScanState(nowNanos);

    @Override
    public void runLater(Runnable task) {
      throw new UnsupportedOperationException();
    }

    List<String> scan(String cursor) {
      List<byte[]> request = words("SCAN", cursor);
      List<Reply> replies = new ArrayList<>();
      new WholeKeyspace(
              node.spanning(), node.layouts(), routing, new Random(1), new RequestMemory(1 << 20))
          .submit(CommandTable.find(request.getFirst()), request, this, replies::add);
      Reply.Array keys = (Reply.Array) ((Reply.Array) replies.getFirst()).items().get(1);
      return keys.items().stream()
          .map(key -> new String(((Reply.Bulk) key).bytes(), UTF_8))
          .toList();
    }

    void get() {
      List<byte[]> request = words("GET", "foo");
      routing.submit(CommandTable.find(request.getFirst()), request, this, reply -> {});
    }

    @Override
    public ScanState scanState() {
      return state;
    }

    @Override
    public ClientContext context() {
      return ClientContext.DEFAULT;
    }

    @Override
    public Levels levels() {
      return Levels.DEFAULT;
    }

    @Override
    public Ordering ordering() {
      return Ordering.DEFAULT;
    }

    @Override
    public ConnectionOrder router() {
      return new ConnectionOrder(node, node.layouts(), Runnable::run);
    }

    @Override
    public boolean pipelines() {
      return false;
    }

    @Override
    public long orderOf(Command command) {
      return SegmentRequest.UNORDERED;
    }

    @Override
    public boolean readsFromMembers() {
      return false;
    }

    @Override
    public boolean takeAsking() {
      return false;
    }

    @Override
    public void accesses(int segment) {}
  }
}
