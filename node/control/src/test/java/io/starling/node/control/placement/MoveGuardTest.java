package io.starling.node.control.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.transport.PeerAddress;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.quota.MemoryLimit;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node's zone is the tens digit of its number. Node 12 judges. */
class MoveGuardTest {
  private static final double NO_LIMIT = Double.POSITIVE_INFINITY;
  private static final MemoryLimit CACHE = new MemoryLimit(100, EvictionPolicy.ALLKEYS_LRU);
  private static final MemoryLimit STORE = new MemoryLimit(100, EvictionPolicy.NOEVICTION);
  private static final List<NodeId> SPREAD = ids(11, 21, 31);

  private final TreeMap<NodeId, NodeLifecycle> lifecycles = new TreeMap<>();
  private final MoveGuard guard =
      new MoveGuard(id(12), 3, node -> lifecycles.getOrDefault(node, NodeLifecycle.STAYS));

  @ParameterizedTest
  @CsvSource({"STAYS, false", "YIELDS, false", "AILS, false", "STOPS, true", "DRAINS, true"})
  void onlyANodeThatLeavesMayCostAZone(NodeLifecycle lifecycle, boolean may) {
    present(11, 12, 21, 31, 32);
    lifecycles.put(id(31), lifecycle);
    assertEquals(may, guard.keepsZones(SPREAD, ids(11, 12, 21)));
    assertTrue(guard.keepsZones(SPREAD, ids(11, 21, 32)));
  }

  @Test
  void aFailingDiskOrADeathCostsOnlyItsOwnZone() {
    present(11, 12, 13, 21, 31);
    lifecycles.put(id(31), NodeLifecycle.AILS);
    guard.failingDisks(new TreeSet<>(ids(31)));
    assertTrue(guard.keepsZones(SPREAD, ids(11, 12, 21)));
    present(11, 12, 13, 21);
    assertTrue(guard.keepsZones(SPREAD, ids(11, 12, 21)));
    assertFalse(guard.keepsZones(SPREAD, ids(11, 12, 13)));
    assertFalse(guard.keepsZones(SPREAD, ids(11, 12, 31)));
  }

  @Test
  void aCacheEvictsForADeadNodeButNotForALostZone() {
    present(11, 12, 21, 31);
    present(12, 21, 31);
    assertEquals(NO_LIMIT, guard.memoryFor(MoveKind.FILL, SPREAD, CACHE));
    present(11, 12, 21);
    assertEquals(90, guard.memoryFor(MoveKind.FILL, SPREAD, CACHE));
  }

  @Test
  void aCacheInFewerZonesThanCopiesStillRepairsADeadNode() {
    present(11, 12, 21, 22);
    present(11, 12, 21);
    assertEquals(NO_LIMIT, guard.memoryFor(MoveKind.FILL, ids(11, 21, 22), CACHE));
  }

  @Test
  void aNodeThatStartsDuringAnOutageEvictsOnlyInAClusterWithoutZones() {
    present(11, 12, 21);
    assertEquals(90, guard.memoryFor(MoveKind.FILL, SPREAD, CACHE));
    present(11, 12, 13);
    assertEquals(NO_LIMIT, guard.memoryFor(MoveKind.FILL, ids(11, 13, 14), CACHE));
  }

  @Test
  void onlyAnOperatorOrTheFirstBackupsCanExceedTheLimitOfAStore() {
    present(11, 12, 21, 31);
    assertEquals(95, guard.memoryFor(MoveKind.BALANCE, SPREAD, STORE));
    assertEquals(100, guard.memoryFor(MoveKind.FILL, SPREAD, STORE));
    assertEquals(NO_LIMIT, guard.memoryFor(MoveKind.FILL, ids(11), STORE));
    assertEquals(NO_LIMIT, guard.memoryFor(MoveKind.MANUAL, SPREAD, STORE));
    lifecycles.put(id(31), NodeLifecycle.EVACUATES);
    assertEquals(NO_LIMIT, guard.memoryFor(MoveKind.DRAIN, SPREAD, STORE));
  }

  @Test
  void aMemberThatOnlyRestartsExcusesNoOtherZone() {
    present(11, 12, 21, 31);
    lifecycles.put(id(21), NodeLifecycle.STOPS);
    assertFalse(guard.keepsZones(SPREAD, ids(11, 12, 21)));
  }

  @Test
  void furtherReplicasWaitForRoom() {
    MoveGuard ofFive = new MoveGuard(id(12), 5, node -> NodeLifecycle.STAYS);
    assertEquals(100, ofFive.memoryFor(MoveKind.FILL, SPREAD, STORE));
  }

  private void present(int... numbers) {
    PeerAddress address = new PeerAddress("localhost", 7946);
    guard.observe(
        IntStream.of(numbers)
            .mapToObj(n -> new Member(id(n), 1, address, 6379, 7379, 9379, "zone " + n / 10))
            .toList(),
        ids(11, 21, 22, 31));
  }

  private static NodeId id(int number) {
    return new NodeId(0, number);
  }

  private static List<NodeId> ids(int... numbers) {
    return IntStream.of(numbers).mapToObj(MoveGuardTest::id).toList();
  }
}
