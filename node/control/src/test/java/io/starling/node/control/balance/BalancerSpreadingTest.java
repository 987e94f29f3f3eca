package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static io.starling.node.control.balance.World.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Filling new nodes and separating copies by zone. */
class BalancerSpreadingTest extends BalancerFixture {

  @Test
  void aNewcomerIsFilledInOneDecision() {
    World world = three(96, 0);
    decide(world, 5);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.SPREAD));
    world.nodes.add(id(4));
    decide(world);
    SortedMap<Integer, MigrationRequest> pending = pending(world, MoveKind.SPREAD);
    assertTrue(pending.size() >= 20, () -> "only " + pending.size());
    pending.values().forEach(wanted -> assertTrue(wanted.placement().members().contains(id(4))));
  }

  @Test
  void aNewcomerThatGotTooManyCopiesGivesSomeBackWhenNothingMoves() {
    World world = three(96, 0);
    world.nodes.add(id(4));
    decide(world);
    for (int segment = 0; segment < 96; segment++) {
      int primary = 1 + segment % 4;
      int first = primary == 4 ? 1 + segment % 3 : primary;
      world.place(segment, 5, 0, primary, first, 1 + first % 3, 4);
      balancer.adopted(world.configurations.get(segment), world.configurations.get(segment), 0, 0);
    }
    decide(world, 3);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.SPREAD));
    decide(world, 3);
    SortedMap<Integer, MigrationRequest> pending = pending(world, MoveKind.SPREAD);
    assertFalse(pending.isEmpty());
    pending.values().forEach(wanted -> assertFalse(wanted.placement().members().contains(id(4))));
  }

  private World overloadedDuringItsFill() {
    World world = new World(4);
    for (int segment = 0; segment < 96; segment++) {
      world.place(segment, 1, 0.001, 2 + segment % 3, 2, 3, 4);
    }
    world.place(96, 1, 0.001, 2, 1, 2, 3);
    decide(world, 5);
    for (int segment = 0; segment < 10; segment++) {
      world.place(segment, 2, 0.36, 1, 1, 2, 3);
    }
    return world;
  }

  @Test
  void aNodeWhoseFillIsPausedShedsOnlyOnceTheFillHasEnded() {
    World world = overloadedDuringItsFill();

    decide(world, 59);
    assertFalse(balancer.hasPendingMoves());

    decide(world, 10);
    assertTrue(balancer.hasPendingMoves());
  }

  @Test
  void aBusyNewNodeKeepsItsRolesWhileQueuedCopiesStillArrive() {
    World world = overloadedDuringItsFill();

    for (int segment = 10; segment < 30; segment++) {
      world.place(segment, 2, 0.001, 2, 1, 2, 3);
      decide(world, 5);
    }
    assertEquals(new TreeMap<>(), pending(world, MoveKind.BALANCE));

    decide(world, 40);
    assertFalse(pending(world, MoveKind.BALANCE).isEmpty());
  }

  @Test
  void aNodeThatHasJustBeenFilledShedsAtOnceForAnotherResourceThanCpu() {
    World world = new World(4);
    world.nodes.forEach(node -> world.diskIoCapacity.put(node, 100e6));
    for (int segment = 0; segment < 96; segment++) {
      world.place(segment, 1, 0.001, 2 + segment % 3, 2, 3, 4);
    }
    world.place(96, 1, 0.001, 2, 1, 2, 3);
    decide(world, 5);
    for (int segment = 0; segment < 72; segment++) {
      int first = 2 + segment % 3;
      world.place(segment, 2, 0.001, segment < 24 ? 1 : first, 1, first, 2 + (first - 1) % 3);
    }
    decide(world, 2);
    assertFalse(balancer.hasPendingMoves());

    for (int segment = 0; segment < 12; segment++) {
      world.diskIo.put(segment, 9e6);
    }
    world.nodes.stream().skip(1).forEach(node -> world.diskIoCapacity.put(node, 400e6));
    decide(world, 15);
    assertFalse(pending(world, MoveKind.BALANCE).isEmpty());
  }

  @Test
  void rolesSpreadWhenEverySegmentHasItsMembers() {
    World world = new World(3);
    for (int segment = 0; segment < 30; segment++) {
      world.place(segment, 2, 0, 1, 1, 2, 3);
    }
    world.place(30, 1, 0, 1, 1);
    decide(world);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.SPREAD));
    world.place(30, 2, 0, 1, 1, 2, 3);
    decide(world);
    assertEquals(20, pending(world, MoveKind.SPREAD).size());
  }

  @Test
  void namesTheSuccessorUntilAnAutomaticHandoverIsComplete() {
    World world = new World(3);
    for (int segment = 0; segment < 30; segment++) {
      world.place(segment, 2, 0, 1, 1, 2, 3);
    }
    decide(world);
    var move = pending(world, MoveKind.SPREAD).firstEntry();
    assertEquals(
        Optional.of(move.getValue().placement().primary()),
        balancer.automaticSuccessor(move.getKey()));

    comesTrue(world, move.getKey(), move.getValue());
    assertEquals(Optional.empty(), balancer.automaticSuccessor(move.getKey()));
  }

  /** Three hours for a copy are no reason to give it up, nor for those that wait for it. */
  @Test
  void aCopyThatIsOnItsWayIsWishedForAsLongAsItTakes() {
    World world = three(96, 0);
    world.nodes.add(id(4));
    decide(world);
    int wished = pending(world, MoveKind.SPREAD).size();
    world.arriving.add(id(4));
    decide(world, (int) Duration.ofMinutes(20).toSeconds());
    assertEquals(wished, pending(world, MoveKind.SPREAD).size());
    world.arriving.clear();
    decide(world);
    assertTrue(balancer.log().entries().toString().contains("timed out"));
  }

  @Test
  void rolesTravelWithCopiesOnceTheNewcomerHasTakenPlainOnes() {
    World world = three(96, 0);
    world.operationsPerSecond = 1000;
    decide(world, 20);
    world.nodes.add(id(4));
    decide(world);
    SortedMap<Integer, MigrationRequest> plain = pending(world, MoveKind.SPREAD);
    plain.values().forEach(wanted -> assertEquals(id(1), wanted.placement().primary()));
    plain.entrySet().stream()
        .limit(12)
        .forEach(each -> comesTrue(world, each.getKey(), each.getValue()));

    int roles = 0;
    for (int round = 0; round < 4; round++) {
      decide(world, 30);
      SortedMap<Integer, MigrationRequest> led = pending(world, MoveKind.SPREAD);
      led.values().removeIf(wanted -> !wanted.placement().primary().equals(id(4)));
      assertTrue(led.size() <= 4, led.size() + " roles at once");
      led.forEach((segment, wanted) -> {
        assertFalse(world.configurations.get(segment).hasMember(id(4)));
        comesTrue(world, segment, wanted);
      });
      roles += led.size();
    }
    assertEquals(8, roles, "its fair share of those that node 1 leads");
  }

  @Test
  void aNewcomerThatIsStillColdGetsCopiesAndNoRoles() {
    World world = three(96, 0);
    world.operationsPerSecond = 1000;
    decide(world, 20);
    world.nodes.add(id(4));
    decide(world);
    SortedMap<Integer, MigrationRequest> copies = pending(world, MoveKind.SPREAD);
    assertTrue(copies.size() >= 12, () -> "only " + copies.size());
    copies.forEach((segment, wanted) -> {
      assertEquals(id(1), wanted.placement().primary());
      comesTrue(world, segment, wanted);
    });
    decide(world, 8);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.SPREAD), "it is cold");
    int roles = 0;
    for (int second = 0; second < 30; second++) {
      decide(world);
      SortedMap<Integer, MigrationRequest> now = pending(world, MoveKind.SPREAD);
      assertTrue(now.size() <= 4, now.size() + " roles at once");
      now.forEach((segment, wanted) -> comesTrue(world, segment, wanted));
      roles += now.size();
    }
    assertEquals(8, roles, "its fair share of those that node 1 leads");
  }

  /** Nodes 1 and 2 share a zone, and node 4 has one of its own. */
  @Test
  void copiesThatShareAZoneArePartedOneByOneThoughTheyHaveJustMoved() {
    World world = new World(4);
    world.nodes.forEach(node -> world.zones.put(node, "zone" + node.low()));
    world.zones.put(id(2), "zone1");
    for (int segment = 0; segment < 40; segment++) {
      if (segment % 4 == 0) {
        world.place(segment, 1, 0.01, 1, 1, 2, 3);
      } else {
        world.place(segment, 1, 0.01, 1 + segment % 4, 2, 3, 4);
      }
    }
    int parted = 0;
    world.configurations.keySet().forEach(each -> balancer.moved(new Moved(each, 1), nowMillis));
    for (int second = 0; second < 60; second++) {
      decide(world);
      SortedMap<Integer, MigrationRequest> pending = pending(world, MoveKind.SPREAD);
      assertTrue(pending.size() <= 1, () -> "at once: " + pending);
      pending.forEach((segment, wanted) -> comesTrue(world, segment, wanted));
      parted += pending.size();
    }
    assertEquals(10, parted);
    world
        .configurations
        .values()
        .forEach(known -> assertFalse(known.members().containsAll(ids(1, 2))));
  }

  /** Each segment has one copy: on two nodes they would depend on both. */
  @Test
  void partsNothingBetweenFewerNodesThanThereAreToBeCopies() {
    World world = new World(2);
    for (int segment = 0; segment < 48; segment++) {
      world.place(segment, 1, 0.08, 1, 1);
    }
    decide(world, 60);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.BALANCE));
    assertTrue(balancer.latestDecision().standstill().contains("fewer nodes"));
  }

  @Test
  void pausedItFillsNobody() {
    World world = three(96, 0);
    world.nodes.add(id(4));
    balancer.pause(true, nowMillis);
    decide(world, (int) Duration.ofMinutes(1).toSeconds());
    assertEquals(new TreeMap<>(), pending(world, MoveKind.SPREAD));
  }

  @Test
  void aFillResumesAfterTheNewNodeHasAiled() {
    assertFillResumesAfter(NodeLifecycle.YIELDS);
  }

  @Test
  void aFillResumesAfterTheNewNodeHasStopped() {
    assertFillResumesAfter(NodeLifecycle.STOPS);
  }

  /** Node 4 returns with one role, which keeps it as busy as the others are. */
  private void assertFillResumesAfter(NodeLifecycle interruption) {
    World busy = three(48, 0.1);
    decide(busy, 15);
    busy.nodes.add(id(4));
    decide(busy);
    pending(busy, MoveKind.SPREAD).entrySet().stream()
        .limit(2)
        .forEach(step -> comesTrue(busy, step.getKey(), step.getValue()));
    busy.leaves.put(id(4), interruption);
    balancer.pause(true, nowMillis);
    balancer.pause(false, nowMillis);
    decide(busy, 20);
    assertEquals(0, pending(busy, MoveKind.SPREAD).size());

    busy.place(1, 9, 1.4, 4, 2, 3, 4);
    busy.leaves.clear();
    decide(busy, 3);
    assertTrue(pending(busy, MoveKind.SPREAD).size() >= 4);
  }
}
