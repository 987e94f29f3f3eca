package io.starling.node.control.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.status.Ailment;
import io.starling.node.ping.ClockReport;
import io.starling.node.ping.PeerExperience;
import io.starling.node.ping.PingMessage.Ping;
import io.starling.node.ping.Vitals;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class AilmentWatchTest {
  private static final Vitals USUAL = new Vitals(0.2f, 1e6f, 5);
  private static final Symptoms WELL = answering(1, 1, USUAL, false);
  private static final Symptoms SLOW = answering(100, 1, USUAL, false);

  private final AilmentWatch watch = new AilmentWatch();
  private long nanos;

  @Test
  void aNodeAnswersSlowlyOnlyBesideFasterOnesAndWithoutMoreWork() {
    assertEquals(Ailment.NETWORK, SLOW.ailment());
    assertEquals(Ailment.NONE, answering(100, 50, USUAL, false).ailment());
    assertEquals(Ailment.NONE, answering(20, 0, USUAL, false).ailment());
    assertEquals(Ailment.NONE, answering(100, 1, USUAL, /* saturated= */ true).ailment());
    assertEquals(Ailment.NONE, answering(100, 1, new Vitals(0.4f, 1e6f, 5), false).ailment());
    assertEquals(Ailment.NONE, answering(100, 1, new Vitals(0.2f, 9e6f, 5), false).ailment());
  }

  @Test
  void aCheckpointExplainsSlowSyncsButNotAHungOne() {
    assertEquals(Ailment.DISK, syncing(300, 5, false));
    assertEquals(Ailment.NONE, syncing(300, 5, /* checkpoint= */ true));
    assertEquals(Ailment.DISK, syncing(5_000, 5, /* checkpoint= */ true));
    assertEquals(Ailment.NONE, syncing(5_000, 4_000, false));
  }

  @Test
  void syncsThatAreSlowBecauseTheProcessStallsAreNotBlamedOnTheDisk() {
    Ping ping = new Ping(0, USUAL, 1, 1);
    PeerExperience peers =
        new PeerExperience(List.of(ping, ping), List.of(), 80, ClockReport.AGREED, new TreeMap<>());
    Symptoms stalled =
        new Symptoms(new NodeId(0, 1), new Vitals(0, 0, 200), true, false, peers, List.of());
    assertEquals(Ailment.PROCESSOR, stalled.ailment());
  }

  @Test
  void aMomentIsNoAilmentAndEachRelapseDoublesTheRecovery() {
    pass(SLOW, 2);
    pass(WELL, 1);
    assertEquals(Ailment.NONE, watch.ailment());
    for (int recovery : new int[] {10, 20, 40}) {
      pass(SLOW, 3);
      assertFalse(watch.abdicates(nanos));
      pass(SLOW, 2);
      assertTrue(watch.abdicates(nanos));
      pass(WELL, recovery - 1);
      assertEquals(Ailment.NETWORK, watch.ailment());
      assertFalse(watch.isSlow(nanos));
      pass(WELL, 1);
      assertEquals(Ailment.NONE, watch.ailment());
    }
  }

  private void pass(Symptoms symptoms, int seconds) {
    for (int i = 0; i < seconds; i++) {
      nanos += 1_000_000_000;
      watch.observe(symptoms, nanos);
    }
  }

  private static Symptoms answering(int millis, int othersMillis, Vitals own, boolean saturated) {
    return symptoms(own, saturated, false, new Ping(0, USUAL, millis, othersMillis));
  }

  private static Ailment syncing(int millis, int othersMillis, boolean checkpoint) {
    Ping ping = new Ping(0, new Vitals(0, 0, othersMillis), 1, 1);
    return symptoms(new Vitals(0, 0, millis), false, checkpoint, ping).ailment();
  }

  private static Symptoms symptoms(Vitals own, boolean busy, boolean diskBusy, Ping ping) {
    PeerExperience peers =
        new PeerExperience(List.of(ping, ping), List.of(), 0, ClockReport.AGREED, new TreeMap<>());
    return new Symptoms(new NodeId(0, 1), own, busy, diskBusy, peers, List.of());
  }
}
