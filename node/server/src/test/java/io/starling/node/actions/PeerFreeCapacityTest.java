package io.starling.node.actions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Site;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Stamp;
import io.starling.gossip.status.Utilisation;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.control.placement.KnownSites;
import io.starling.node.control.placement.PeerFreeCapacity;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Node 1 is drained; nodes 2 to 4 have room for a hundred bytes, nine tenths of it for copies. */
class PeerFreeCapacityTest {
  private static NodeId id(int node) {
    return new NodeId(0, node);
  }

  private static NodeStatus uses(int node, double bytes) {
    Resources used = new Resources(0, bytes, 0, 0);
    return new NodeStatus(
        id(node),
        new Stamp(1, 1),
        new NodeReport(
            new Endpoints("host", 1, 2, 3, 4, "zone"),
            Utilisation.IDLE,
            0,
            new Holdings(0, 0, 0, 0, 0, 0),
            NodeLifecycle.STAYS,
            new LoadReport(new Resources(1, 100, 0, 0), used, used, 0, 0),
            Reserve.NONE,
            MovesReport.NONE,
            HealthReport.SOUND,
            List.of()));
  }

  /** A copy of node 1, of which another node has one, too. */
  private static SegmentSnapshot copy(int segment, int other, long bytes) {
    Configuration known = new Configuration(segment, 1, id(1), List.of(id(1), id(other)));
    return new SegmentSnapshot(
        known, true, true, true, true, true, false, false, 1, 0, bytes, List.of(), List.of(), null);
  }

  private static int lacksFor(double usedByThird, SegmentSnapshot... copies) {
    List<NodeStatus> statuses = List.of(uses(2, 50), uses(3, usedByThird));
    return new PeerFreeCapacity(List.of(id(2), id(3)), statuses).lacksFor(List.of(copies));
  }

  @Test
  void copiesGoWhereTheyFit() {
    assertEquals(0, lacksFor(50, copy(1, 4, 40), copy(2, 4, 40)));
    assertEquals(1, lacksFor(50, copy(1, 4, 40), copy(2, 4, 40), copy(3, 4, 1)));
    assertEquals(1, lacksFor(50, copy(1, 4, 41)));
  }

  @Test
  void whoHasACopyTakesNoOther() {
    assertEquals(0, lacksFor(90, copy(1, 3, 40)));
    assertEquals(1, lacksFor(90, copy(1, 2, 40)));
  }

  @Test
  void whoHasNotToldYetIsTakenForEmpty() {
    assertEquals(
        0, new PeerFreeCapacity(List.of(id(4)), List.of()).lacksFor(List.of(copy(1, 2, 1_000))));
  }

  /** Or what is wanted would change with each write, and a copy begin anew each time. */
  @Test
  void whoWasFullGetsCopiesAgainOnlyWithSomethingToSpare() {
    KnownSites sites = new KnownSites();
    assertTrue(hasMemory(sites, 89));
    assertFalse(hasMemory(sites, 90));
    assertFalse(hasMemory(sites, 86));
    assertTrue(hasMemory(sites, 84));
    assertTrue(hasMemory(sites, 89));
  }

  private static boolean hasMemory(KnownSites sites, double used) {
    Member member = new Member(id(2), 1, new PeerAddress("host", 1), 1, 2, 3, "zone");
    Site site = sites.of(List.of(member), List.of(uses(2, used)), /* refuses= */ true).get(id(2));
    return site != null && site.hasMemory();
  }

  @Test
  void onlyWhoWouldMakeOthersRefuseWritesIsNotDrained() {
    MemoryLimit limit = new MemoryLimit(100, EvictionPolicy.NOEVICTION);
    assertTrue(LifecycleActions.refusal(1, limit).orElseThrow().startsWith("1 copies"));
    assertEquals(Optional.empty(), LifecycleActions.refusal(0, limit));
    assertEquals(
        Optional.empty(),
        LifecycleActions.refusal(1, limit.withPolicy(EvictionPolicy.ALLKEYS_LRU)));
    assertEquals(Optional.empty(), LifecycleActions.refusal(1, MemoryLimit.NONE));
  }
}
