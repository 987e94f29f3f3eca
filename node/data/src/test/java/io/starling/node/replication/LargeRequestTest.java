package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.LargeLimits;
import io.starling.node.command.TurnLimits;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.routing.LargeLock;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.node.transaction.proto.TransactionProto.Step.KindCase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Large requests on three nodes. The keys b, c, d and a are in segments 0 to 3. */
class LargeRequestTest {
  private static final int ELEMENTS = 300;
  private static final String REPLACE_MOST = "LTRIM b 100 199; RPUSH b last; COPY b a; SET c done";

  private final TransactionGroup cluster = new TransactionGroup(3);

  @BeforeEach
  void fillAList() {
    cluster.runAllOnWorkers();
    cluster.await(cluster.plain(0, "RPUSH b" + words(" element%d", ELEMENTS)));
  }

  private static String words(String format, int count) {
    return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining());
  }

  private String show(int segment, String command) {
    return cluster.show(cluster.plain(segment, command));
  }

  private List<String> lengths() {
    return List.of(length(0, "LLEN b"), length(3, "LLEN a"), length(1, "STRLEN c"));
  }

  /** As a dispatcher does, it asks again while the key is locked. */
  private String length(int segment, String command) {
    for (int attempt = 0; attempt < 20; attempt++) {
      if (cluster.await(cluster.plain(segment, command)) instanceof Reply.Number(long length)) {
        return Long.toString(length);
      }
    }
    throw new AssertionError("still locked: " + command);
  }

  private void onStep(KindCase kind, int number, Runnable action) {
    AtomicInteger seen = new AtomicInteger();
    cluster.steps =
        step -> {
          if (step.getKindCase() == kind && seen.incrementAndGet() == number) {
            action.run();
          }
          return step;
        };
  }

  @Test
  void movesAValueToAnotherSegmentInBoundedSteps() {
    IntSummaryStatistics sizes = new IntSummaryStatistics();
    cluster.steps =
        step -> {
          sizes.accept(step.hasFetch() ? 0 : step.getSerializedSize());
          return step;
        };
    String before = show(0, "LRANGE b 0 -1");

    cluster.await(cluster.multi("RENAME b a"));

    assertTrue(sizes.getMax() < 2 * cluster.workers.settings.stepBytes(), sizes.toString());
    assertEquals(before, show(3, "LRANGE a 0 -1"));
    assertEquals(List.of("0", "300", "0"), lengths());
    cluster.assertNothingIsLeft();
    assertEquals(0, cluster.workers.memory.usedBytes());
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCK", "FETCH", "STAGE", "PREPARE", "DECIDE", "RESOLVE"})
  void aDriverThatDiesLeavesAllOrNothing(KindCase kind) {
    onStep(kind, kind == KindCase.DECIDE ? 1 : 2, () -> cluster.workers.dead = true);
    CompletableFuture<Reply> _ = cluster.multi(REPLACE_MOST);
    cluster.awaitUntil("the step", () -> cluster.workers.dead);

    boolean decided = kind == KindCase.DECIDE || kind == KindCase.RESOLVE;
    assertEquals(decided ? List.of("101", "101", "4") : List.of("300", "0", "0"), lengths());
    cluster.assertNothingIsLeft();
  }

  @ParameterizedTest
  @EnumSource(names = {"FETCH", "STAGE", "PREPARE", "RESOLVE"})
  void aFailoverOnlyDelaysIt(KindCase kind) {
    TestNode primary = cluster.group.awaitPrimary(0);
    onStep(
        kind,
        kind == KindCase.RESOLVE ? 5 : 2,
        () -> {
          cluster.group.cutOff(primary);
          cluster.group.ticks(200);
        });

    assertTrue(cluster.await(cluster.multi(REPLACE_MOST)) instanceof Reply.Array);

    assertEquals(List.of("101", "101", "4"), lengths());
    assertFalse(cluster.group.isReachable(primary));
    cluster.assertNothingIsLeft();
  }

  /** Leaves segment 0 with a log of which one part is applied, and nobody who goes on. */
  private void applyOnePart() {
    AtomicInteger resolves = new AtomicInteger();
    cluster.lost = step -> step.hasResolve() && resolves.incrementAndGet() > 1;
    cluster.await(cluster.multi("LTRIM b 100 199"));
    cluster.deliver();
    assertEquals(1, TransactionGroup.stagedFiles(cluster.group.awaitPrimary(0).replica(0).copy()));
  }

  @Test
  void noCopyShowsAHalfAppliedLog() {
    applyOnePart();
    SegmentRequest read =
        new SegmentRequest(
            0,
            Words.of("LRANGE", "b", "0", "-1"),
            new Levels(Levels.WriteLevel.QUORUM, Levels.ReadLevel.ONE));
    List<Reply> replies = new ArrayList<>();

    cluster.group.nodes.forEach(node -> node.shard.submit(read, replies::add, cluster.group.now()));
    assertEquals(List.of(), replies);

    cluster.awaitUntil("the primary's reply", () -> !replies.isEmpty());
    assertEquals(100, ((Reply.Array) replies.getFirst()).items().size());
  }

  @Test
  void aNewPrimaryLocksOnlyTheKeysOfALog() {
    cluster.lost = Step::hasResolve;
    cluster.await(cluster.multi("MSET" + words(" {b}%d 1", 2_000)));
    cluster.group.cutOff(cluster.group.awaitPrimary(0));
    cluster.group.ticks(200);
    cluster.group.awaitPrimary(0);

    CompletableFuture<Reply> other = cluster.plain(0, "LLEN b");
    cluster.deliver();
    assertEquals(Reply.number(300), other.getNow(null));
    CompletableFuture<Reply> changed = cluster.plain(0, "STRLEN {b}1999");
    cluster.deliver();
    assertFalse(changed.isDone());
    assertEquals("1", length(0, "STRLEN {b}1999"));
  }

  /** Lets a request hold b, and keeps it from its Prepare step until the result is run. */
  private Runnable holdTheList() {
    cluster.lost = Step::hasPrepare;
    CompletableFuture<Reply> result = cluster.multi("LTRIM b 100 199; SET a done");
    cluster.awaitUntil("the Prepare step", () -> cluster.lastLost != null);
    return () -> {
      cluster.submit(cluster.lastLost.request(), cluster.lastLost.receiver());
      assertTrue(cluster.await(result) instanceof Reply.Array);
    };
  }

  @Test
  void locksLastWhileTheWorkerRenewsThemAndOtherKeysAreServed() {
    Runnable finish = holdTheList();
    long until = cluster.group.nanos + Duration.ofSeconds(12).toNanos();

    while (cluster.group.nanos < until) {
      assertEquals(LargeLock.REPLY, cluster.await(cluster.plain(0, "LLEN b")));
      assertEquals(Reply.OK, cluster.await(cluster.plain(0, "SET {b}other 1")));
    }

    finish.run();
    assertEquals("100", length(0, "LLEN b"));
  }

  @Test
  void aTransactionWaitsBeyondItsDeadlineAndHoldsNothingMeanwhile() {
    Runnable finish = holdTheList();
    cluster.turnLimits = TurnLimits.DEFAULT;
    CompletableFuture<Reply> waiting = cluster.multi("INCR c; STRLEN a");
    long until = cluster.group.nanos + 2 * TransactionDriver.DEADLINE.toNanos();
    cluster.awaitUntil("its deadline", () -> cluster.group.nanos > until);

    CompletableFuture<Reply> other = cluster.plain(1, "INCR c");
    cluster.deliver();
    assertEquals(Reply.number(1), other.getNow(null));

    finish.run();
    assertEquals(Reply.array(Reply.number(2), Reply.number(4)), cluster.await(waiting));
  }

  @Test
  void aWaitBeyondTheSettingNamesIt() {
    Runnable _ = holdTheList();
    cluster.limits = new LargeLimits(1, 1, Duration.ofSeconds(1), Duration.ofSeconds(2));
    cluster.turnLimits = TurnLimits.DEFAULT;
    assertEquals(LargeLock.TIMED_OUT, cluster.await(cluster.multi("INCR c; LLEN b")));
  }

  private CompletableFuture<Reply> snapshot() {
    CompletableFuture<Reply> result = new CompletableFuture<>();
    cluster.driver.atOneInstant(Words.of("LLEN", "b"), (reply, segments) -> result.complete(reply));
    return result;
  }

  @Test
  void aSnapshotPassesAnUnpreparedRequest() {
    Runnable finish = holdTheList();
    assertEquals(Reply.number(300), ((Reply.Array) cluster.await(snapshot())).items().getFirst());
    finish.run();
  }

  @Test
  void aSnapshotWaitsForARequestThatHasReleasedASegment() {
    cluster.lost = Step::hasDecide;
    CompletableFuture<Reply> _ = cluster.multi("GET c; LTRIM b 100 199");
    cluster.awaitUntil("the Decide step", () -> cluster.lastLost != null);
    assertEquals(Reply.OK, cluster.await(cluster.plain(1, "SET c later")));

    CompletableFuture<Reply> snapshot = snapshot();
    cluster.deliver();
    cluster.submit(cluster.lastLost.request(), cluster.lastLost.receiver());

    assertEquals(Reply.number(100), ((Reply.Array) cluster.await(snapshot)).items().getFirst());
  }

  @Test
  void aSnapshotClosesNoOtherSegmentWhileItWaitsForALog() {
    applyOnePart();
    cluster.turnLimits = TurnLimits.DEFAULT;
    CompletableFuture<Reply> snapshot = snapshot();
    cluster.deliver();

    CompletableFuture<Reply> other = cluster.multi("GET c; GET d");
    cluster.deliver();
    assertTrue(other.isDone());
    assertFalse(snapshot.isDone());

    assertEquals(Reply.number(100), ((Reply.Array) cluster.await(snapshot)).items().getFirst());
  }

  @Test
  void aMoveWaitsForItButNotForEver() {
    Runnable _ = holdTheList();
    TestNode primary = cluster.group.awaitPrimary(0);
    Configuration known = primary.replica(0).configuration();
    primary
        .replica(0)
        .setTarget(
            new TargetConfiguration(
                known.epoch(),
                new Placement<>(known.othersThan(primary.id).getFirst(), known.members()),
                List.of()));
    long began = cluster.group.nanos;

    cluster.awaitUntil("the seal", () -> !primary.replica(0).isServing());

    assertEquals(9, Duration.ofNanos(cluster.group.nanos - began).toSeconds());
  }

  @Test
  void deletingAndOverwritingFetchNoValue() {
    cluster.await(cluster.plain(1, "SET c " + "x".repeat(100_000)));
    cluster.await(cluster.plain(2, "SET d " + "x".repeat(100_000)));
    IntSummaryStatistics sizes = new IntSummaryStatistics();
    cluster.lockReplies =
        locked -> {
          sizes.accept(locked.getSerializedSize());
          return locked;
        };
    cluster.turnLimits = TurnLimits.DEFAULT;

    assertEquals(
        Reply.array(Reply.number(100_000), Reply.number(1), Reply.OK),
        cluster.await(cluster.multi("STRLEN c; DEL c; SET d short")));

    assertTrue(sizes.getSum() < 200, sizes.toString());
  }

  /** The work of a script that follows so many links, each in a key that it has not declared. */
  private long unitsToFollow(int links) {
    String prefix = "link" + links + ":";
    cluster.await(
        cluster.eval(
            "for i = 1, %d do redis.call('SET', '%s' .. i, i + 1) end".formatted(links, prefix)));
    cluster.evaluations = 0;
    cluster.evaluatedUnits = 0;
    String follow =
        "local at = 1 while at <= %d do at = redis.call('GET', '%s' .. at) + 0 end return at"
            .formatted(links, prefix);
    assertEquals(Reply.number(links + 1L), cluster.await(cluster.eval(follow)));
    assertTrue(cluster.evaluations <= 8, cluster.evaluations + " evaluations");
    return cluster.evaluatedUnits;
  }

  @Test
  void undeclaredKeysCostLinearWork() {
    long few = unitsToFollow(300);
    long many = unitsToFollow(3_000);
    assertTrue(many < 20 * few, few + " and " + many + " units");
  }

  @Test
  void keysThatKeepExpiringDoNotRestartAScriptForEachOfThem() {
    cluster.await(
        cluster.eval(
            "for i = 1, 500 do redis.call('SET', '{b}' .. i, 1, 'PX', 60000 + i * 1000) end"));
    cluster.aheadMillis[0] = 56_000;
    cluster.steps =
        step -> {
          cluster.aheadMillis[0] += step.hasLock() ? 1_000 : 0;
          return step;
        };
    cluster.evaluations = 0;

    cluster.await(cluster.eval("for i = 1, 500 do redis.call('GET', '{b}' .. i) end"));

    assertTrue(cluster.evaluations <= 8, cluster.evaluations + " evaluations");
  }

  @Test
  void manyLockedKeysExpireInSeveralSteps() {
    cluster.await(
        cluster.eval("for i = 0, 6999 do redis.call('SET', '{b}' .. i, 1, 'EX', 600) end"));

    IntSummaryStatistics removals = new IntSummaryStatistics();
    cluster.lockReplies =
        locked -> {
          removals.accept(locked.getExpiryCount());
          cluster.aheadMillis[0] = removals.getCount() < 3 ? 0 : 700_000;
          return locked;
        };

    Reply reply = cluster.await(cluster.multi("EXISTS" + words(" {b}%d", 7_000)));

    assertEquals(Reply.array(Reply.number(0)), reply);
    assertEquals(3, removals.getMax());
    cluster.aheadMillis[0] = 0;
    assertEquals("0", length(0, "EXISTS" + words(" {b}%d", 7_000)));
  }

  @Test
  void aTransactionWithTooManyRoundsBecomesLarge() {
    cluster.turnLimits = TurnLimits.DEFAULT;
    cluster.await(cluster.eval("for i = 1, 99 do redis.call('SET', 'k' .. i, 'k' .. i + 1) end"));
    assertEquals(0, cluster.driver.counters().large().sum());

    String follow = "local at = 'k1' for i = 1, 99 do at = redis.call('GET', at) end return #at";
    assertEquals(Reply.number(4), cluster.await(cluster.eval(follow)));
    assertEquals(1, cluster.driver.counters().large().sum());
  }

  @Test
  void aTransactionThatIsOnlySlowBecomesLargeAtItsDeadline() {
    cluster.turnLimits = TurnLimits.DEFAULT;
    long until = cluster.group.nanos + TransactionDriver.DEADLINE.toNanos();
    cluster.lost = step -> step.hasLock() && cluster.lastLost == null;
    CompletableFuture<Reply> result = cluster.eval("return #redis.call('LINDEX', 'b', 150)");
    cluster.awaitUntil("its deadline", () -> cluster.group.nanos > until);

    cluster.submit(cluster.lastLost.request(), cluster.lastLost.receiver());

    assertEquals(Reply.number(10), cluster.await(result));
    assertEquals(1, cluster.driver.counters().large().sum());
  }

  private String failureOf(CompletableFuture<Reply> result) {
    return ((Reply.Failure) cluster.await(result)).text();
  }

  @Test
  void anEndlessScriptIsStoppedAndChangesNothing() {
    cluster.limits =
        new LargeLimits(1 << 20, 1 << 20, Duration.ofMillis(10), Duration.ofSeconds(2));
    cluster.workers.cpuNanosPerReading = 100_000;

    String failure = failureOf(cluster.eval("while true do redis.call('RPUSH', 'b', 1) end"));

    assertTrue(failure.contains("script-time-limit"), failure);
    assertEquals("300", length(0, "LLEN b"));
    cluster.assertNothingIsLeft();
  }

  @Test
  void aScriptWithinItsWorkIsNotStoppedOnASlowNode() {
    cluster.workers.cpuNanosPerReading = Duration.ofMinutes(1).toNanos();
    assertEquals(Reply.number(1), cluster.await(cluster.eval("for i = 1, 1e6 do end return 1")));
  }

  @Test
  void itHoldsNoLockWhileItWaitsForMemory() {
    RequestMemory memory = cluster.workers.memory;
    long others = memory.bytesMax() - cluster.workers.settings.firstShareBytes();
    memory.add(others);
    CompletableFuture<Reply> result = cluster.multi("LPOP b; SET a " + "x".repeat(10_000));
    cluster.awaitUntil("the second wait", () -> memory.waitingCount() == 1);

    assertEquals(others, memory.usedBytes());
    assertEquals(Reply.number(300), cluster.await(cluster.plain(0, "LLEN b")));

    memory.release(others);
    assertTrue(cluster.await(result) instanceof Reply.Array);
    assertEquals("299", length(0, "LLEN b"));
  }

  @Test
  void deletedValuesCountWhileTheyAreOnTheHeap() {
    cluster.workers.memory = new RequestMemory(100_000);
    String script =
        "for i = 1, 200 do redis.call('SET', i, string.rep('x', 1000)) redis.call('DEL', i) end";
    String failure = failureOf(cluster.eval(script));
    assertTrue(failure.contains("large-request-memory"), failure);
  }

  @Test
  void aNeedAboveTheBudgetNamesTheSetting() {
    cluster.workers.memory = new RequestMemory(8_000);
    String failure = failureOf(cluster.multi("LPOP b; SET a " + "x".repeat(10_000)));
    assertTrue(failure.contains("large-request-memory"), failure);
    assertEquals("300", length(0, "LLEN b"));
  }
}
