package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.lease.GrantedLeases;
import io.starling.node.lease.LeaseSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A tick is 10 ms, a lease 600 ms, and heartbeats are 150 ms apart. */
class HalfLeaseTest {
  private TestGroup group;
  private TestNode primary;

  private void settle(int phase) {
    group = new TestGroup(3, 1);
    primary = group.awaitPrimary(0);
    group.ticks(400 + phase);
  }

  private void silence(int ticks) {
    group.cutOff(primary);
    group.ticks(ticks);
    group.reconnect(primary);
  }

  /** The others see their connections break, but the primary lives on. */
  private int ticksUntilReplaced() {
    group.cutOff(primary);
    List<TestNode> others = group.nodes.stream().filter(node -> node != primary).toList();
    others.forEach(node -> node.shard.disconnected(primary.id, group.now()));
    int ticks = 0;
    while (others.stream().noneMatch(node -> node.replica(0).isServing())) {
      group.tick();
      assertTrue(++ticks < 100);
    }
    assertFalse(primary.replica(0).isServing(), "two primaries serve");
    return ticks;
  }

  @Test
  void aDisconnectedPrimaryIsReplacedAfterHalfALeaseAndHasStoppedByThen() {
    for (int phase = 0; phase < 15; phase++) {
      settle(phase);
      assertTrue(ticksUntilReplaced() <= 40);
    }
  }

  @Test
  void aConnectedPrimaryMayBeSilentForLonger() {
    for (int phase = 0; phase < 15; phase++) {
      settle(phase);
      long epoch = primary.replica(0).configuration().epoch();
      silence(44);
      group.ticks(100);
      assertEquals(epoch, group.awaitPrimary(0).replica(0).configuration().epoch());
    }
  }

  @Test
  void aLateAnswerBringsFullLeasesBack() {
    settle(0);
    silence(20);
    group.ticks(100);
    assertTrue(ticksUntilReplaced() >= 45);
  }

  @Test
  void aHalfLeaseShortensNeitherAnEarlierOneNorTheWaitAfterARestart() {
    long length = LeaseSettings.DEFAULT.grantedNanos();
    GrantedLeases granted = new GrantedLeases(LeaseSettings.DEFAULT, true, 0);
    granted.grant(0, 1, true);
    assertEquals(length, granted.reliedOnUntilNanos(0));
    granted.grant(0, 2, false);
    granted.grant(0, 3, true);
    assertEquals(2 + length, granted.reliedOnUntilNanos(0));
  }
}
