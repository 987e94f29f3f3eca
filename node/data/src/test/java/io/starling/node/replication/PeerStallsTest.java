package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.lease.LeaseSettings;
import io.starling.storage.id.NodeId;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Who is slow is told from who is gone. A tick is 10 ms, a lease 600. */
class PeerStallsTest {
  private final TestGroup group = new TestGroup(3, 1);
  private final TestNode primary = group.awaitPrimary(0);
  private final TestNode member = group.nodes.stream().filter(n -> n != primary).findAny().get();

  PeerStallsTest() {
    group.ticks(300);
  }

  private static long millis(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** Says whether it is the primary still. */
  private boolean standsStillFor(int ticks) {
    group.cutOff(primary);
    group.ticks(ticks);
    group.reconnect(primary);
    group.ticks(100);
    return group.awaitPrimary(0).equals(primary);
  }

  @Test
  void aPrimaryThatWasAlwaysInTimeIsReplacedAtOnce() {
    assertFalse(standsStillFor(90));
  }

  @Test
  void oneThatHasLatelyStoodStillIsWaitedFor() {
    long epoch = primary.replica(0).configuration().epoch();
    assertTrue(standsStillFor(42));
    assertTrue(standsStillFor(90));
    assertEquals(epoch, primary.replica(0).configuration().epoch());
  }

  @Test
  void oneThatHasWarnedOfAPauseIsWaitedFor() {
    group.nodes.forEach(node -> node.shard.warnedOfPause(primary.id, group.now()));
    group.ticks(100);

    assertTrue(standsStillFor(110));
  }

  @Test
  void butNotForLongerThanItWouldGoOnItself() {
    assertTrue(standsStillFor(42));
    group.cutOff(primary);
    group.ticks(160);
    assertNotEquals(primary.id, member.replica(0).configuration().primary());
  }

  @Test
  void aStallIsForgottenInAMinute() {
    assertTrue(standsStillFor(42));
    group.ticks(6_000);
    assertFalse(standsStillFor(90));
  }

  @Test
  void nobodyWaitsForOneWhoseConnectionHasBroken() {
    assertTrue(standsStillFor(42));
    group.nodes.forEach(node -> node.shard.disconnected(primary.id, group.now()));
    assertFalse(standsStillFor(90));
  }

  @Test
  void lateAnswersCountButNoAbsence() {
    PeerStalls stalls = new PeerStalls(LeaseSettings.DEFAULT);
    NodeId peer = new NodeId(0, 9);
    stalls.answered(peer, millis(150), 0);
    stalls.answered(peer, millis(10_000), 0);
    assertEquals(0, stalls.graceNanos(peer, 0));
    stalls.answered(peer, millis(250), 0);
    assertEquals(millis(300), stalls.graceNanos(peer, 0));
    stalls.answered(peer, millis(1_200), 0);
    assertEquals(millis(750), stalls.graceNanos(peer, 0));
  }

  @Test
  void whatALoopSleepsThroughIsNotTheSilenceOfOthers() {
    group.nanos += millis(1_000);
    member.shard.tick(group.now());
    assertFalse(member.shard.isSilent(primary.id, group.now()));
    group.cutOff(primary);
    group.ticks(60);
    assertTrue(member.shard.isSilent(primary.id, group.now()));
  }
}
