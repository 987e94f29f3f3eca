package io.starling.node.control.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.Ailment;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.status.Utilisation;
import io.starling.node.ping.ClockReport;
import io.starling.node.ping.PeerExperience;
import io.starling.node.ping.PingMessage.Ping;
import io.starling.node.ping.Vitals;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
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
  void aNodeThatUsesUpAQuotaLikeThatOfItsPeersIsNotShortOfProcessorTime() {
    assertEquals(Ailment.NONE, slowWithin(0.2f, 0.19f, /* lateMillis= */ 50));
    assertEquals(Ailment.PROCESSOR, slowWithin(1, 0.19f, /* lateMillis= */ 50));
    assertEquals(Ailment.PROCESSOR, slowWithin(0.12f, 0.12f, /* lateMillis= */ 50));
    assertEquals(Ailment.NETWORK, slowWithin(0.2f, 0.19f, /* lateMillis= */ 0));
  }

  private static Ailment slowWithin(float quota, float cores, int lateMillis) {
    PeerExperience peers =
        new PeerExperience(
            SLOW.peers().pings(), List.of(), lateMillis, ClockReport.AGREED, new TreeMap<>());
    NodeStatus own =
        Neighbours.status(
            SLOW.self(),
            Stamp.NONE,
            NodeLifecycle.STAYS,
            HealthReport.SOUND,
            new Utilisation(cores / quota, 0, 0, 0));
    Vitals vitals = new Vitals(cores, USUAL.networkBytes(), USUAL.syncMillis());
    return new Symptoms(SLOW.self(), vitals, false, false, peers, List.of(own)).ailment();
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

  @Test
  void aNetworkAilsUntilItsCopiesHaveCaughtUp() {
    pass(backupOf(List.of()), 30);
    assertEquals(Ailment.NONE, watch.ailment());
    pass(SLOW, 3);

    pass(backupOf(List.of()), 60);
    assertEquals(Ailment.NETWORK, watch.ailment());

    pass(backupOf(List.of(WELL.self())), 10);
    assertEquals(Ailment.NONE, watch.ailment());
  }

  @Test
  void aCopyThatNeverCatchesUpDoesNotKeepItsNodeAiling() {
    pass(SLOW, 3);
    pass(backupOf(List.of()), 590);
    assertEquals(Ailment.NETWORK, watch.ailment());

    pass(backupOf(List.of()), 20);
    assertEquals(Ailment.NONE, watch.ailment());
  }

  /** A node that answers pings promptly, and whose primary has one other backup in sync. */
  private Symptoms backupOf(List<NodeId> alsoInSync) {
    NodeId primary = new NodeId(0, 2);
    NodeId other = new NodeId(0, 3);
    SegmentSnapshot segment =
        new SegmentSnapshot(
            new Configuration(0, 1, primary, List.of(WELL.self(), primary, other)),
            true,
            true,
            true,
            true,
            true,
            false,
            false,
            1,
            0,
            100,
            Stream.concat(alsoInSync.stream(), Stream.of(other)).toList(),
            List.of(),
            null);
    NodeStatus own = status(WELL.self(), watch.ailment(), List.of());
    List<NodeId> late = LateBackups.lagging(List.of(segment), List.of(own)).toList();
    return new Symptoms(
        WELL.self(),
        USUAL,
        false,
        false,
        WELL.peers(),
        List.of(own, status(primary, Ailment.NONE, late)));
  }

  private static NodeStatus status(NodeId node, Ailment ailment, List<NodeId> late) {
    return Neighbours.status(
        node,
        Stamp.NONE,
        NodeLifecycle.STAYS,
        new HealthReport(0, List.of(), ailment, List.of(), 0, false, 1, late));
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
