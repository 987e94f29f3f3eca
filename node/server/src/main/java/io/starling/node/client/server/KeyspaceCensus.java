package io.starling.node.client.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.client.server.ServerFacts.KeyCounts;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.keyspace.KeyspaceCommands;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Counts keys for INFO by asking the primary of each segment, as DBSIZE does, but with a deadline.
 * A segment that does not answer is estimated from the local copy, or else from its last answer.
 *
 * <p>One round runs at a time, in one event loop. Callers that arrive meanwhile share the next
 * round, so they see their own writes and wait for two rounds at most. A segment has at most one
 * request outstanding.
 */
public final class KeyspaceCensus {
  /** A round ends after a period without any answer, or after the last period. */
  private static final long PERIOD_MILLIS = 250;

  private static final int PERIODS_MAX = 4;

  /** Outstanding requests. Each primary has its own share, so a silent one delays no other. */
  private static final int WINDOW = 256;

  private static final int SHARE_MIN = 4;

  private static final List<byte[]> STATS =
      List.of(KeyspaceCommands.SEGMENT_STATS.getBytes(US_ASCII));
  private static final List<byte[]> COUNT = List.of("segment.count".getBytes(US_ASCII));

  private final SegmentRouter router;
  private final Supplier<Map<Integer, KeyCounts>> localCopies;
  private final IntPredicate covered;
  private final IntFunction<NodeId> primaryOf;
  private final Map<NodeId, Integer> outstandingByPrimary = new HashMap<>();
  private final ScheduledExecutorService loop;
  private final Answer[] answers;
  private final BitSet outstanding = new BitSet();
  private @Nullable CompletableFuture<Totals> next;
  private boolean running;

  /** The segments that were asked longest ago go first, so that none starves. */
  private final long[] lastAsked;

  private long requests;

  /** The result of a round; {@code estimatedSegments} did not answer in time. */
  public record Totals(List<DatabaseCounts> databases, int estimatedSegments) {}

  private record Answer(List<DatabaseCounts> databases) {}

  /**
   * @param covered the segments to count
   * @param loop an event loop of the node
   */
  public KeyspaceCensus(
      SegmentRouter router,
      Supplier<Map<Integer, KeyCounts>> localCopies,
      int segmentCount,
      IntPredicate covered,
      IntFunction<NodeId> primaryOf,
      ScheduledExecutorService loop) {
    this.router = router;
    this.localCopies = localCopies;
    this.covered = covered;
    this.primaryOf = primaryOf;
    this.lastAsked = new long[segmentCount];
    this.loop = loop;
    this.answers = new Answer[segmentCount];
    Arrays.fill(answers, new Answer(List.of()));
  }

  /** Counts from any thread; the receiver is called in the census's loop. */
  public void count(Consumer<Totals> receiver) {
    loop.execute(() -> {
      if (next == null) {
        next = new CompletableFuture<>();
      }
      next.thenAccept(receiver);
      startIfDue();
    });
  }

  private void startIfDue() {
    if (!running && next != null) {
      Round round = new Round(next);
      next = null;
      running = true;
      round.watch(1);
      round.askMore();
    }
  }

  private final class Round {
    private final CompletableFuture<Totals> result;
    private final BitSet wanted = new BitSet();
    private final BitSet answered = new BitSet();
    private final Map<NodeId, Queue<Integer>> unasked = new HashMap<>();
    private int waiting;
    private boolean scheduled;
    private boolean progressed;

    Round(CompletableFuture<Totals> result) {
      this.result = result;
      IntStream.range(0, answers.length).filter(covered).forEach(wanted::set);
      wanted.stream()
          .filter(segment -> !outstanding.get(segment))
          .boxed()
          .sorted(Comparator.comparingLong(segment -> lastAsked[segment]))
          .forEach(segment ->
              unasked
                  .computeIfAbsent(primaryOf.apply(segment), node -> new ArrayDeque<>())
                  .add(segment));
    }

    private void watch(int period) {
      progressed = false;
      Runnable check =
          () -> {
            if (progressed && period < PERIODS_MAX) {
              watch(period + 1);
            } else {
              finish();
            }
          };
      Future<?> timer = loop.schedule(check, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
      result.thenRun(() -> timer.cancel(false));
    }

    private void askMore() {
      scheduled = false;
      if (result.isDone()) {
        return;
      }
      unasked.forEach((primary, segments) -> {
        int share = Math.max(SHARE_MIN, WINDOW / unasked.size());
        int room = share - outstandingByPrimary.getOrDefault(primary, 0);
        for (; room > 0 && !segments.isEmpty(); room--) {
          ask(segments.remove(), primary);
        }
      });
      if (waiting == 0 && !scheduled) {
        finish();
      }
    }

    private void ask(int segment, NodeId primary) {
      lastAsked[segment] = ++requests;
      outstandingByPrimary.merge(primary, 1, Integer::sum);
      waiting++;
      outstanding.set(segment);
      submit(
          segment,
          STATS,
          reply -> {
            if (reply instanceof Reply.Failure failure && failure.code() == ErrorCode.ERR) {
              // The primary runs an earlier release.
              progressed = true;
              submit(segment, COUNT, count -> receive(segment, primary, count));
            } else {
              receive(segment, primary, reply);
            }
          });
    }

    /** Only the arguments are forwarded. On this node, the fallback is a monitoring request too. */
    private void submit(int segment, List<byte[]> arguments, ReplyReceiver receiver) {
      Command stats = CommandTable.forSegment(STATS);
      router.submit(
          new SegmentRequest(
              segment,
              arguments,
              Levels.DEFAULT,
              SegmentRequest.UNORDERED,
              stats,
              ClientContext.DEFAULT),
          receiver);
    }

    private void receive(int segment, NodeId primary, Reply reply) {
      outstandingByPrimary.computeIfPresent(
          primary, (node, count) -> count == 1 ? null : count - 1);
      waiting--;
      progressed = true;
      outstanding.clear(segment);
      if (reply instanceof Reply.Array(List<Reply> items)) {
        answers[segment] = new Answer(DatabaseCounts.parse(items));
        answered.set(segment);
      } else if (reply instanceof Reply.Number(long keys)) {
        answers[segment] = new Answer(List.of(new DatabaseCounts(keys, 0, 0, 0)));
        answered.set(segment);
      }
      if (!scheduled) {
        scheduled = true;
        // Unlike an executed task, a scheduled one lets sockets and timers go first.
        loop.schedule(this::askMore, 0, TimeUnit.NANOSECONDS);
      }
    }

    private void finish() {
      if (!result.isDone()) {
        running = false;
        result.complete(totals());
        startIfDue();
      }
    }

    private Totals totals() {
      int estimated = wanted.cardinality() - answered.cardinality();
      Map<Integer, KeyCounts> local = estimated == 0 ? Map.of() : localCopies.get();
      List<DatabaseCounts> sums = new ArrayList<>();
      for (int segment : wanted.stream().toArray()) {
        List<DatabaseCounts> last = answers[segment].databases();
        KeyCounts copy = answered.get(segment) ? null : local.get(segment);
        List<DatabaseCounts> counts = copy == null ? last : DatabaseCounts.estimate(last, copy);
        while (sums.size() < counts.size()) {
          sums.add(DatabaseCounts.NONE);
        }
        for (int database = 0; database < counts.size(); database++) {
          sums.set(database, sums.get(database).plus(counts.get(database)));
        }
      }
      return new Totals(sums, estimated);
    }
  }
}
