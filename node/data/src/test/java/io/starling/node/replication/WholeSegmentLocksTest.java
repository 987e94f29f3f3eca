package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.proto.TransactionProto.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Locking all segments under steady transactions. Each message takes a tick of 10 ms. */
class WholeSegmentLocksTest {
  private static final int SEGMENTS = 64;
  private static final long TICK_NANOS = 10_000_000;

  private final TransactionGroup cluster = new TransactionGroup(1, SEGMENTS);
  private final SplittableRandom random = new SplittableRandom(7);
  private final List<Reply> failures = new ArrayList<>();
  private final Client transfers = new Client();
  private final Client reads = new Client();

  /** Repeats requests, each as soon as the one before is answered. */
  private final class Client {
    int answers;
    long longestTicks;

    void repeat(Supplier<CompletableFuture<Reply>> request) {
      long began = ticks();
      CompletableFuture<Void> _ =
          request
              .get()
              .thenAccept(reply -> {
                answers++;
                longestTicks = Math.max(longestTicks, ticks() - began);
                if (reply instanceof Reply.Failure) {
                  failures.add(reply);
                }
                repeat(request);
              });
    }
  }

  @BeforeEach
  void slowDown() {
    cluster.slowNetwork = true;
  }

  private long ticks() {
    return cluster.group.nanos / TICK_NANOS;
  }

  private void pass(int count) {
    long end = ticks() + count;
    cluster.awaitUntil("the time", () -> ticks() >= end);
  }

  private void startLoad(int clients, int accounts) {
    for (int i = 0; i < clients; i++) {
      transfers.repeat(() ->
          cluster.multi("DECR " + random.nextInt(accounts) + "; INCR " + random.nextInt(accounts)));
      pass(i % 20 == 0 ? 1 : 0);
    }
    reads.repeat(() -> cluster.plain(0, "GET other"));
    pass(5);
  }

  private CompletableFuture<Reply> cut() {
    CompletableFuture<Reply> counts = new CompletableFuture<>();
    cluster.driver.atOneInstant(
        Words.of("segment.count"), (reply, segments) -> counts.complete(reply));
    return counts;
  }

  private long ticksOf(Supplier<CompletableFuture<Reply>> request) {
    long began = ticks();
    Reply reply = cluster.await(request.get());
    assertFalse(reply instanceof Reply.Failure, reply::toString);
    return ticks() - began;
  }

  private void assertTransfersGoOn() {
    int before = transfers.answers;
    pass(15);
    assertTrue(transfers.answers > before);
    assertEquals(List.of(), failures);
  }

  @ParameterizedTest
  @CsvSource({"cut,15", "SWAPDB 0 1,20", "GET 1; KEYS none,20"})
  void takesAFewRoundTripsAndDelaysOtherReadsOnlyWhileItHoldsAll(String request, int ticksMax) {
    startLoad(100, 100_000);

    long took = ticksOf(() -> request.equals("cut") ? cut() : cluster.multi(request));
    assertTransfersGoOn();
    assertTrue(
        took <= ticksMax && reads.longestTicks <= 6,
        took + " ticks, and " + reads.longestTicks + " for a GET");
  }

  @Test
  void aScanThatLocksMoreSegmentsInEachRoundIsNotStarved() {
    startLoad(100, 100_000);
    String script =
        "local c = '0' repeat c = redis.call('SCAN', c, 'MATCH', 'x')[1] until c == '0'";

    long took = ticksOf(() -> cluster.eval("redis.call('GET', '1') " + script));
    assertTransfersGoOn();
    assertTrue(took <= 30, took + " ticks");
  }

  @Test
  void aQueueForHotKeysDrainsBeforeAnySegmentIsClosed() {
    startLoad(10, 3);

    ticksOf(this::cut);
    assertTransfersGoOn();
    assertTrue(reads.longestTicks <= 6, reads.longestTicks + " ticks");
  }

  @Test
  void steadyWholeLocksAndTransfersAllProceedWithoutATimeout() {
    startLoad(20, 50);
    Client counts = new Client();
    counts.repeat(this::cut);
    counts.repeat(() -> cluster.multi("INCR 1; DBSIZE"));
    counts.repeat(() -> cluster.multi("INCR 2; DBSIZE"));
    pass(300);

    assertEquals(List.of(), failures);
    assertEquals(0, cluster.driver.counters().retries().sum());
    assertTrue(
        counts.answers > 10 && transfers.answers > 100, counts.answers + ", " + transfers.answers);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nodesOfThePreviousReleaseIgnoreBarriers(boolean asSegments) {
    cluster.steps =
        step -> step.hasBarrier() && !asSegments ? step : TransactionGroup.ofPreviousRelease(step);
    startLoad(20, 1_000);

    ticksOf(this::cut);
    assertTransfersGoOn();
  }

  @Test
  void theBarriersOfADeadDriverDelayTransactionsButFailNone() {
    cluster.lost = step -> step.getLock().getWholeSegment();
    cut();
    pass(3);

    assertTrue(ticksOf(() -> cluster.plain(0, "GET other")) <= 1);
    long took = ticksOf(() -> cluster.multi("INCR 1; INCR 2"));
    assertTrue(took > 250 && took < 320, took + " ticks");
    assertTrue(ticksOf(() -> cluster.multi("INCR 1; INCR 2")) <= 5);
  }

  @Test
  void aCutThatCannotHaveOneSegmentClosesNoOther() {
    cluster.lost = Step::hasDecide;
    cluster.multi("SET a 1; SET b 1");
    pass(3);
    cluster.closed = cluster.layouts().get().segmentOfKey(Words.bytes("a"));
    reads.repeat(() -> cluster.plain(0, "GET other"));

    assertTrue(cluster.await(cut()) instanceof Reply.Failure);
    assertTrue(reads.longestTicks <= 1, reads.longestTicks + " ticks");
  }
}
