package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Words;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.storage.entry.Entry;
import io.starling.storage.keyspace.TransactionRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionProtocolTest {
  private final TransactionGroup cluster = new TransactionGroup(3);

  private void abandonAt(Step.KindCase kind, String commands) {
    cluster.lost = step -> step.getKindCase() == kind;
    cluster.multi(commands);
    cluster.deliver();
    cluster.lost = step -> false;
  }

  @ParameterizedTest
  @CsvSource({
    "PREPARE,false,nil",
    "DECIDE,false,nil",
    "DECIDE,true,nil",
    "RESOLVE,false,1",
    "RESOLVE,true,1"
  })
  void aDeadDriverLeavesAllOrNothing(Step.KindCase step, boolean failover, String value) {
    abandonAt(step, "INCR a; INCR b; INCR c");
    if (failover) {
      cluster.group.cutOff(cluster.group.awaitPrimary(0));
    }

    assertEquals(value, cluster.show(cluster.plain(0, "GET b")));
    assertEquals(
        List.of(value, value, value).toString(),
        cluster.show(cluster.multi("GET a; GET b; GET c")));
    cluster.assertNothingIsLeft();
  }

  @Test
  void aWaitingRequestHoldsBackItsConnectionAndCountsAwaitIntents() {
    abandonAt(Step.KindCase.RESOLVE, "SET a 1; SET b 1");
    var count = cluster.plain(0, "segment.count");
    cluster.plain(0, "COPY b {b}copy");

    assertEquals("1", cluster.show(cluster.plain(0, "GET {b}copy")));
    assertEquals("1", cluster.show(count));
  }

  @Test
  void aFlushOfTheAnchorKeepsTheCommitRecord() {
    abandonAt(Step.KindCase.RESOLVE, "SET a 1; SET b 1");

    assertEquals("OK", cluster.show(cluster.plain(3, "segment.flushall")));
    assertEquals("[nil, 1]", cluster.show(cluster.multi("GET a; GET b")));
  }

  @Test
  void aLockedKeyDoesNotExpire() {
    cluster.await(cluster.multi("RPUSH b" + " element".repeat(200) + "; PEXPIRE b 50"));
    abandonAt(Step.KindCase.RESOLVE, "PERSIST b; SET a 1");
    cluster.group.ticks(300);

    assertEquals("element", cluster.show(cluster.plain(0, "LINDEX b 100")));
    cluster.assertNothingIsLeft();
  }

  @Test
  void contendingTransactionsAllCommitWithoutWaitingForATimeout() {
    List<String> kinds = List.of("INCR a; INCR b", "INCR c; INCR a", "INCR b; INCR c; DBSIZE");
    var results = IntStream.range(0, 150).mapToObj(i -> cluster.multi(kinds.get(i % 3))).toList();
    cluster.deliver();

    assertTrue(results.stream().allMatch(CompletableFuture::isDone));
    assertEquals("[100, 100, 100]", cluster.show(cluster.multi("GET a; GET b; GET c")));
  }

  @Test
  void transactionsKeepTheirPlacesInAQueueThatAdvancesSlowly() {
    cluster.slowNetwork = true;
    List<Integer> order = new ArrayList<>();
    List<CompletableFuture<Reply>> results = new ArrayList<>();
    for (int i = 0; i < 800; i++) {
      int arrival = i;
      results.add(cluster.multi("INCR a; INCR b").whenComplete((_, _) -> order.add(arrival)));
      long sent = cluster.group.nanos;
      cluster.awaitUntil("a tick", () -> cluster.group.nanos > sent);
    }
    long lastArrival = cluster.group.nanos;
    results.forEach(cluster::await);

    assertTrue(cluster.group.nanos - lastArrival > TransactionDriver.DEADLINE.toNanos());
    assertEquals("[800, 800]", cluster.show(cluster.multi("GET a; GET b")));
    for (int place = 0; place < order.size(); place++) {
      assertTrue(Math.abs(order.get(place) - place) <= 10, "in the order " + order);
    }
  }

  @Test
  void aCommitBreaksTheWatchesOfItsKeys() {
    String token = cluster.show(cluster.plain(0, "segment.watch  b"));
    SortedMap<Integer, String> watches = new TreeMap<>(Map.of(0, token));

    assertEquals(
        Reply.OK, cluster.await(cluster.run(Words.of("MSET", "a", "1", "b", "1"), watches)));
    assertEquals(Reply.NIL_ARRAY, cluster.await(cluster.run(Words.of("DEL", "a"), watches)));
  }

  @Test
  void theLargestValueFitsAnIntentAndTwoAreRefused() {
    String value = "v".repeat(Entry.VALUE_LENGTH_MAX);

    assertEquals("[OK, OK]", cluster.show(cluster.multi("SET a " + value + "; RENAME a b")));
    assertTrue(
        cluster
            .show(cluster.multi("COPY b {c}1; COPY b {c}2; DEL b"))
            .contains("can write at most"));
    assertEquals("[8388608, 1]", cluster.show(cluster.multi("STRLEN b; DBSIZE")));
  }

  @Test
  void oneInstantHasNoHalfResolvedTransaction() {
    abandonAt(Step.KindCase.RESOLVE, "SET a 1; SET b 1");
    CompletableFuture<Reply> counts = new CompletableFuture<>();
    cluster.driver.atOneInstant(
        Words.of("segment.count"), (reply, segments) -> counts.complete(reply));

    assertEquals("[1, 0, 0, 1]", cluster.show(counts));
  }

  @Test
  void anIntentStaysLockedAndIsReportedWhileItsAnchorIsClosed() {
    List<Integer> aborted = new ArrayList<>();
    cluster.recovery.onAbortInDoubt(intent -> aborted.add(intent.segment()));
    abandonAt(Step.KindCase.DECIDE, "SET a 1; SET b 1");
    cluster.closed = 3;

    assertTrue(cluster.show(cluster.plain(0, "GET b")).startsWith("TRYAGAIN"));
    assertTrue(cluster.show(cluster.multi("GET b; GET c")).contains("within 5 seconds"));
    assertEquals(3, cluster.recovery.inDoubt().getFirst().record().peer());

    cluster.closed = -1;
    assertEquals("nil", cluster.show(cluster.plain(0, "GET b")));
    assertEquals(List.of(0), aborted);
  }

  @Test
  void segmentsAreReportedForCoAccessInTheOrderOfTheirKeys() {
    List<Integer> reported = new ArrayList<>();
    cluster.driver.run(
        new Transaction(
            Words.of("SUNION", "a", "b", "d"), ClientContext.DEFAULT, WriteLevel.QUORUM),
        (reply, segments) -> reported.addAll(segments));
    cluster.deliver();

    assertEquals(List.of(3, 0, 2), reported);
  }

  @Test
  void expensiveWaitersAreNotAllEvaluatedInOneTick() {
    cluster.await(cluster.plain(0, "SET {b}large " + "x".repeat(1_000_000)));
    abandonAt(Step.KindCase.RESOLVE, "SET a 1; SET b 1");
    var first = cluster.plain(0, "GET b");
    var counts =
        IntStream.range(0, 60).mapToObj(i -> cluster.plain(0, "BITCOUNT {b}large")).toList();
    assertEquals("1", cluster.show(first));
    assertFalse(counts.getLast().isDone());
    counts.forEach(count -> assertEquals("4000000", cluster.show(count)));
  }

  @Test
  void changesThatWouldTakeTooLongToApplyAreRefusedBeforeTheyCommit() {
    String keys =
        IntStream.range(0, 5_000).mapToObj(i -> " {b}" + i + " 1").collect(Collectors.joining());
    assertTrue(
        cluster
            .show(cluster.multi("MSET" + keys + "; SWAPDB 0 1".repeat(256)))
            .contains("work limit"));
    assertEquals("[0, OK, OK]", cluster.show(cluster.multi("DBSIZE; MSET" + keys + "; FLUSHALL")));
  }

  @ParameterizedTest
  @CsvSource({"0,INTENT,0", "0,INTENT,1", "3,COMMIT,0"})
  void aRecordThatThePrimaryLosesWithoutATraceStillCounts(
      int segment, TransactionRecord.Kind kind, int part) {
    TestNode primary = cluster.group.awaitPrimary(segment);
    abandonAt(Step.KindCase.RESOLVE, "SET a 1; SET b 1; SET {b}filler x" + "x".repeat(part << 22));
    primary
        .store(segment)
        .lose(primary.copy(segment).census().records(kind).iterator().next().keyOfPart(part));
    assertEquals("[1, 1]", cluster.show(cluster.multi("GET a; GET b")));
    cluster.assertNothingIsLeft();
  }

  @Test
  void aSoleCopyThatLosesAnIntentServesAgain() {
    TransactionGroup alone = new TransactionGroup(1);
    TestNode node = alone.group.awaitPrimary(0);
    alone.lost = Step::hasDecide;
    alone.multi("SET a 1; SET b 1");
    alone.deliver();
    node.store(0).lose(node.copy(0).census().intents().iterator().next().key());
    assertEquals("[nil, nil]", alone.show(alone.multi("GET a; GET b")));
    alone.assertNothingIsLeft();
  }

  @ParameterizedTest
  @CsvSource({"true,0,'[1, 1]'", "true,380,'[1, 1]'", "false,0,'[1, 1]'", "true,900,UNKNOWN lost"})
  void aLostDecisionIsAskedForAndNeverAppliedTwice(boolean applied, int ticks, String reply) {
    cluster.lost = Step::hasDecide;
    var result = cluster.multi("INCR a; INCR b");
    cluster.deliver();
    cluster.lost = step -> false;
    if (applied) {
      cluster.submit(cluster.lastLost.request(), ignored -> {});
    }
    AtomicInteger left = new AtomicInteger(ticks);
    cluster.awaitUntil("the timeout", () -> left.getAndDecrement() == 0);
    cluster.lastLost.receiver().receive(Reply.failure(ErrorCode.UNKNOWN, "lost"));

    assertEquals(reply, cluster.show(result));
    cluster.submit(cluster.lastLost.request(), ignored -> {});
    assertEquals("[1, 1]", cluster.show(cluster.multi("GET a; GET b")));
    cluster.assertNothingIsLeft();
  }
}
