package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.lease.GrantedLeases;
import io.starling.node.lease.LeaseSettings;
import io.starling.node.shard.SegmentSnapshot;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuiescenceTest {
  /** So many that the sweep, one segment a tick, cannot stand in for a wake-up. */
  private static final int SEGMENTS = 64;

  private final TestGroup group = new TestGroup(3, SEGMENTS);
  private final TestNode primary = group.awaitPrimary(0);

  QuiescenceTest() {
    group.ticks(300);
  }

  private long activeReplicas() {
    return group.nodes.stream()
        .mapToLong(node ->
            IntStream.range(0, SEGMENTS).filter(each -> !node.shard.isQuiescent(each)).count())
        .sum();
  }

  @Test
  void heartbeatsWakeNoSegmentAndChangeNoSnapshot() {
    var before = primary.shard.snapshots();
    for (int tick = 0; tick < 50; tick++) {
      group.tick();
      assertEquals(0, activeReplicas());
    }
    assertSame(before, primary.shard.snapshots());
  }

  @Test
  void anIdleLoopRenewsAtMultiplesOfTheIntervalOnTheWallClock() {
    long renewalMillis = LeaseSettings.DEFAULT.renewal().toMillis();
    for (int tick = 0; tick < 50; tick++) {
      group.tick();
      long sleepMillis = primary.shard.sleep(Long.MAX_VALUE, () -> {}) / 1_000_000;
      assertTrue(sleepMillis <= renewalMillis, "sleeps for " + sleepMillis + " ms");
      assertEquals(0, (group.now().wallMillis() + sleepMillis) % renewalMillis);
    }
  }

  @Test
  void aWriteWakesTheLoopAndItsOwnSegmentOnly() {
    AtomicBoolean woken = new AtomicBoolean();
    assertTrue(primary.shard.sleep(Long.MAX_VALUE, () -> woken.set(true)) > 0);
    primary.call(0, "SET", "key", "value");
    assertTrue(woken.get());
    assertEquals(3, activeReplicas());
    group.ticks(10);
    assertEquals(0, activeReplicas());
    assertEquals(1, primary.shard.snapshots().getFirst().keys());
  }

  @Test
  void keysOfQuiescentSegmentsExpire() {
    IntStream.range(0, SEGMENTS)
        .forEach(each -> primary.call(each, "SET", "key", "value", "PX", "500"));
    group.ticks(10);
    assertEquals(0, activeReplicas());
    group.ticks(95);
    assertTrue(primary.shard.snapshots().stream().allMatch(each -> each.keys() == 0));
  }

  @Test
  void aSilentPrimaryWakesAllItsReplicas() {
    assertTrue(primary.shard.snapshots().stream().allMatch(SegmentSnapshot::serving));
    group.cutOff(primary);
    group.ticks(76);
    assertTrue(primary.shard.snapshots().stream().noneMatch(SegmentSnapshot::serving));
    assertEquals(
        SEGMENTS,
        group.nodes.stream()
            .flatMap(node -> node.shard.snapshots().stream())
            .filter(SegmentSnapshot::serving)
            .count());
  }

  @Test
  void anAbsentMemberKeepsNoPrimaryActiveAndCatchesUpOnItsReturn() {
    TestNode absent =
        group.nodes.stream().filter(node -> node != primary).findFirst().orElseThrow();
    group.cutOff(absent);
    primary.call(0, "SET", "key", "value");
    group.ticks(1_000);
    assertTrue(IntStream.range(0, SEGMENTS).allMatch(primary.shard::isQuiescent));
    group.reconnect(absent);
    group.await("the missed write", () -> absent.copy(0).keyCount() == 1);
  }

  @Test
  void aSteadyReplicaTakesEveryFifthTickUntilAnotherInputComes() {
    Replica replica = primary.shard.replica(0);
    TickSchedule schedule =
        new TickSchedule(new GrantedLeases(LeaseSettings.DEFAULT, false, 0), LeaseSettings.DEFAULT);
    schedule.add(0);
    schedule.ticked(0, replica.isSteady(), /* isPrimary= */ true, /* isMember= */ true);
    schedule.setTimer(0, replica.leader().orElseThrow().nextTimerNanos());

    assertEquals(2, ticksOfTen(schedule, replica, schedule::used));
    assertEquals(10, ticksOfTen(schedule, replica, schedule::wake));
  }

  private static int ticksOfTen(TickSchedule schedule, Replica replica, IntConsumer input) {
    int ticks = 0;
    for (int round = 0; round < 10; round++) {
      input.accept(0);
      List<Replica> due = schedule.due(segment -> replica, replica.adoptedAtNanos());
      assertFalse(schedule.isQuiescent(0));
      if (due.contains(replica)) {
        ticks++;
        schedule.ticked(0, replica.isSteady(), /* isPrimary= */ true, /* isMember= */ true);
      }
    }
    return ticks;
  }
}
