package io.starling.node.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.Reply.Failure;
import io.starling.node.eviction.Eviction;
import io.starling.node.quota.LoopQuota;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.quota.NodeQuota;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.ReplicaEvent.Damaged;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.eviction.EvictionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EvictionTest {
  private static final int SEGMENTS = 4;
  private static final int HOT_KEYS = 100;
  private static final long LIMIT = 200_000;
  private static final String VALUE = "v".repeat(136);

  private final TestGroup group = new TestGroup(3, SEGMENTS);
  private final TestNode primary = group.awaitPrimary(0);

  @Test
  void refusesWritesAtTheLimitAndTakesThemAgainWhenKeysAreDeleted() {
    limitTo(EvictionPolicy.NOEVICTION);
    int written = writeUntilRefused();
    assertTrue(written > LIMIT / 300, () -> "only " + written);
    assertEquals(Reply.number(1), primary.call(0, "DEL", "key-0"));
    assertEquals(Reply.number(1), primary.call(1, "DEL", "key-1"));
    assertEquals(Reply.OK, primary.call(0, "SET", "another", VALUE));
  }

  @Test
  void readsGoOnAtTheLimit() {
    limitTo(EvictionPolicy.NOEVICTION);
    int _ = writeUntilRefused();
    assertInstanceOf(Reply.Bulk.class, primary.call(0, "GET", "key-0"));
  }

  @Test
  void staysWithinTheLimitByGivingUpKeysOnAllMembers() {
    limitTo(EvictionPolicy.ALLKEYS_LRU);
    writeManyMoreThanFit();
    group.ticks(5);
    for (TestNode node : group.nodes) {
      assertTrue(node.quota.usedBytes() <= LIMIT * 9 / 8, () -> "used " + node.quota.usedBytes());
      assertEquals(primary.copy(0).root(), node.copy(0).root());
    }
  }

  @Test
  void keepsWhatIsUsedAllTheTime() {
    limitTo(EvictionPolicy.ALLKEYS_LRU);
    assertEquals(Reply.OK, primary.call(0, "SET", "in-use", VALUE));
    for (int i = 0; i < 5_000; i++) {
      assertEquals(Reply.OK, primary.call(i % SEGMENTS, "SET", "key-" + i, VALUE));
      if (i % 10 == 0) {
        group.tick();
        assertInstanceOf(Reply.Bulk.class, primary.call(0, "GET", "in-use"), "after " + i);
      }
    }
  }

  @Test
  void aStoreThatFailsWhileVictimsAreSoughtHoldsUpNoOtherSegment() {
    limitTo(EvictionPolicy.ALLKEYS_LRU);
    writeManyMoreThanFit();
    primary.store(0).fail();
    for (int i = 0; i < 1_000; i++) {
      assertEquals(Reply.OK, primary.call(1 + i % (SEGMENTS - 1), "SET", "more-" + i, VALUE));
    }
    assertTrue(primary.events.stream().anyMatch(event -> event instanceof Damaged));
    group.ticks(5);
    assertTrue(primary.replica(1).isServing());
  }

  @Test
  void givesUpOnlyKeysWithADeadlineIfToldSo() {
    for (int i = 0; i < 100; i++) {
      assertEquals(Reply.OK, primary.call(i % SEGMENTS, "SET", "lasting-" + i, VALUE));
    }
    limitTo(EvictionPolicy.VOLATILE_TTL);
    for (int i = 0; i < 3_000; i++) {
      assertEquals(Reply.OK, primary.call(i % SEGMENTS, "SET", "key-" + i, VALUE, "EX", "1000"));
    }
    for (int i = 0; i < 100; i++) {
      assertEquals(Reply.number(1), primary.call(i % SEGMENTS, "EXISTS", "lasting-" + i));
    }
  }

  @Test
  void refusesWritesIfThePolicyAllowsNothingToBeGivenUp() {
    limitTo(EvictionPolicy.VOLATILE_TTL);
    int _ = writeUntilRefused();
  }

  @Test
  void refusesWritesAndGoesOnReadingWhileTheDiskIsShort() {
    assertEquals(Reply.OK, primary.call(0, "SET", "key", "1"));
    primary.quota.diskShort(true);
    Failure refusal = assertInstanceOf(Failure.class, primary.call(0, "SET", "key", "2"));
    assertEquals(ErrorCode.DISKFULL, refusal.code());
    assertInstanceOf(Reply.Bulk.class, primary.call(0, "GET", "key"));
    primary.quota.diskShort(false);
    assertEquals(Reply.OK, primary.call(0, "SET", "key", "3"));
  }

  @Test
  void dropsTheTombstonesOfWhatWasGivenUpAlthoughWritesGoOn() {
    limitTo(EvictionPolicy.ALLKEYS_LRU);
    for (int i = 0; i < 20_000; i++) {
      assertEquals(Reply.OK, primary.call(i % SEGMENTS, "SET", "key-" + i, VALUE));
      if (i % 10 == 0) {
        group.tick();
      }
    }
    long tombstones = primary.copy(0).tombstoneCount();
    assertTrue(tombstones < 2_500, () -> tombstones + " of some 4,500 that were made");
  }

  @ParameterizedTest
  @EnumSource(names = {"ALLKEYS_LRU", "ALLKEYS_LFU", "VOLATILE_TTL"})
  void makesRoomForALargeValueWhenAnotherNodeLeadsAllVictims(EvictionPolicy policy) {
    TestNode other = leadSegmentOneElsewhere();
    limitTo(policy);
    for (int i = 0; i < 2_000; i++) {
      set(primary, 0, "key-" + i, VALUE);
    }

    set(other, 1, "large", "v".repeat(150_000));
    set(other, 1, "next", VALUE);
    group.ticks(200);

    assertEquals(Reply.number(1), other.call(1, "EXISTS", "large"));
    group.nodes.forEach(EvictionTest::assertNearlyFull);
  }

  @Test
  void evictsForBackupsThatHaveLessRoomThanThePrimary() {
    limitTo(EvictionPolicy.ALLKEYS_LRU);
    primary.quota.changeLimit(was -> was.withBytes(100 * LIMIT));
    for (int i = 0; i < 5_000; i++) {
      set(primary, i % SEGMENTS, "key-" + i, i == 2_000 ? "v".repeat(100_000) : VALUE);
      group.ticks(i % 20 == 0 ? 1 : 0);
    }
    group.ticks(50);
    group.nodes.forEach(EvictionTest::assertNearlyFull);
  }

  @Test
  void eachOfASeriesOfLargeValuesReplacesTheOneBefore() {
    limitTo(EvictionPolicy.ALLKEYS_LRU);
    for (int i = 0; i < 20; i++) {
      set(primary, i % SEGMENTS, "key-" + i, "v".repeat(190_000));
      group.ticks(3);
      assertEquals(Reply.number(1), primary.call(i % SEGMENTS, "EXISTS", "key-" + i));
      assertNearlyFull(primary);
    }
  }

  @Test
  void aWriteWaitsForAnotherLoopAndIsRefusedOnlyIfThatStalls() {
    NodeQuota quota = new NodeQuota(2, new MemoryLimit(LIMIT, EvictionPolicy.ALLKEYS_LRU));
    LoopQuota otherLoop = quota.ofLoop(1);
    Eviction eviction = new Eviction(primary.id, quota.ofLoop(0), new SplittableRandom(1));
    long second = 1_000_000_000;
    for (int i = 0; i < 5; i++) {
      otherLoop.measured(2 * LIMIT - i, 0);
      eviction.tick(List.of(), i * second);
      assertTrue(eviction.mustWait(i * second));
    }
    eviction.tick(List.of(), 6 * second);
    assertFalse(eviction.mustWait(6 * second));
    assertEquals(ErrorCode.OOM, assertInstanceOf(Failure.class, eviction.refusal()).code());
    otherLoop.measured(LIMIT, 0);
    assertNull(eviction.refusal());
  }

  /** As a primary of the previous release does. */
  @Test
  void aPrimaryThatRemovesTheWholeExcessByItselfKeepsItsShareOfTheKeys() {
    TestNode other = leadSegmentOneElsewhere();
    primary.quota.changeLimit(was -> new MemoryLimit(LIMIT, EvictionPolicy.ALLKEYS_LRU));
    int oldest = 0;
    for (int i = 0; i < 4_000; i++) {
      set(primary, 0, "own-" + i, VALUE);
      while (other.copy(0).usedBytes() + other.copy(1).usedBytes() > LIMIT && oldest < i) {
        assertEquals(Reply.number(1), other.call(1, "DEL", "key-" + oldest++));
      }
      set(other, 1, "key-" + i, VALUE);
      group.ticks(i % 20 == 0 ? 1 : 0);
    }
    assertTrue(other.copy(1).usedBytes() > LIMIT / 3, () -> other.copy(1).keyCount() + " keys");
  }

  @Test
  void trackingGrowsWithTheKeysIfThePolicyCameBeforeTheLimit() {
    setLimit(0);
    fillWithHotKeys(primary, 8_000, () -> {});
    setLimit(primary.quota.usedBytes());

    assertHotKeysStay(primary, () -> readHotKeys(primary, Levels.DEFAULT));
  }

  @Test
  void keysThatOnlyABackupReadsStay() {
    setLimit(LIMIT);
    Levels one = new Levels(WriteLevel.QUORUM, ReadLevel.ONE);
    fillWithHotKeys(primary, 400, () -> {});

    assertHotKeysStay(primary, () -> readHotKeys(group.nodes.getLast(), one));
  }

  @Test
  void aNewPrimaryKnowsWhichKeysWereUsed() {
    setLimit(0);
    fillWithHotKeys(primary, 8_000, () -> readHotKeys(primary, Levels.DEFAULT));
    TestNode other = leadSegmentOneElsewhere();
    group.ticks(10);

    setLimit(other.quota.usedBytes() / 2);
    group.ticks(200);

    assertTrue(other.copy(1).keyCount() < 4_500);
    assertMostHotKeysExist(other);
  }

  private void setLimit(long bytes) {
    MemoryLimit limit = new MemoryLimit(bytes, EvictionPolicy.ALLKEYS_LRU);
    group.nodes.forEach(node -> node.quota.changeLimit(was -> limit));
    group.tick();
  }

  private void fillWithHotKeys(TestNode node, int coldKeys, Runnable afterwards) {
    for (int i = 0; i < HOT_KEYS + coldKeys; i++) {
      set(node, 1, (i < HOT_KEYS ? "hot-" : "cold-") + i, VALUE);
      group.ticks(i % 100 == 0 ? 1 : 0);
    }
    group.ticks(30);
    afterwards.run();
  }

  private void readHotKeys(TestNode node, Levels levels) {
    for (int i = 0; i < HOT_KEYS; i++) {
      List<byte[]> get = List.of("GET".getBytes(UTF_8), ("hot-" + i).getBytes(UTF_8));
      assertInstanceOf(
          Evaluation.Taken.class,
          node.shard.submit(new SegmentRequest(1, get, levels), reply -> {}, group.now()));
    }
  }

  /** Replaces the cold keys twice over. */
  private void assertHotKeysStay(TestNode node, Runnable readHotKeys) {
    long perRound = node.copy(1).keyCount() / 10;
    for (int round = 0; round < 20; round++) {
      readHotKeys.run();
      group.ticks(25);
      for (int i = 0; i < perRound; i++) {
        set(node, 1, "once-" + round + "-" + i, VALUE);
      }
    }
    assertMostHotKeysExist(node);
  }

  private static void assertMostHotKeysExist(TestNode node) {
    long left =
        IntStream.range(0, HOT_KEYS)
            .filter(i -> node.call(1, "EXISTS", "hot-" + i).equals(Reply.number(1)))
            .count();
    assertTrue(left >= 0.9 * HOT_KEYS, left + " are left");
  }

  private TestNode leadSegmentOneElsewhere() {
    TestNode other = group.nodes.getLast();
    Configuration known = primary.replica(1).configuration();
    primary
        .replica(1)
        .setTarget(
            new TargetConfiguration(
                known.epoch(), new Placement<>(other.id, known.members()), List.of()));
    group.await("handed over", () -> other.replica(1).isFullyInSync());
    return other;
  }

  private static void assertNearlyFull(TestNode node) {
    long used = node.quota.usedBytes();
    assertTrue(used <= LIMIT && used > LIMIT * 8 / 10, () -> "used " + used);
  }

  /** Lets time pass while the write waits for room. */
  private void set(TestNode node, int segment, String key, String value) {
    List<byte[]> words =
        Stream.of("SET", key, value, "EX", "1000").map(word -> word.getBytes(UTF_8)).toList();
    SegmentRequest request = new SegmentRequest(segment, words, Levels.DEFAULT);
    List<Reply> replies = new ArrayList<>();
    group.await(
        "taken",
        () -> node.shard.submit(request, replies::add, group.now()) instanceof Evaluation.Taken);
    group.deliver();
    group.await("answered", () -> !replies.isEmpty());
    assertEquals(List.of(Reply.OK), replies);
  }

  private void limitTo(EvictionPolicy policy) {
    group.nodes.forEach(node -> node.quota.changeLimit(was -> new MemoryLimit(LIMIT, policy)));
    group.tick();
  }

  private void writeManyMoreThanFit() {
    for (int i = 0; i < 5_000; i++) {
      assertEquals(Reply.OK, primary.call(i % SEGMENTS, "SET", "key-" + i, VALUE));
    }
  }

  private int writeUntilRefused() {
    for (int i = 0; i < 5_000; i++) {
      Reply reply = primary.call(i % SEGMENTS, "SET", "key-" + i, VALUE);
      if (reply instanceof Failure failure) {
        assertEquals(ErrorCode.OOM, failure.code());
        return i;
      }
    }
    throw new AssertionError("never refused");
  }
}
