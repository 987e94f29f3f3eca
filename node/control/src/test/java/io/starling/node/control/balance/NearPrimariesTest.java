package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three nodes of four cores hold all segments; the tests take the view of node 1. */
class NearPrimariesTest extends BalancerFixture {
  private static World apart(World world, int... majorityMillis) {
    for (int i = 0; i < majorityMillis.length; i++) {
      world.majorityMillis.put(id(i + 1), majorityMillis[i]);
    }
    return world;
  }

  /** Nodes 1 and 2 lead half of the segments each, and node 3 is far. */
  private static World withFarThird(double coresOfFirst, double coresOfSecond) {
    World world = apart(new World(3), 2, 2, 30);
    for (int segment = 0; segment < 40; segment++) {
      boolean first = segment % 2 == 0;
      world.place(segment, 1, (first ? coresOfFirst : coresOfSecond) / 20, first ? 1 : 2, 1, 2, 3);
    }
    return world;
  }

  private void run(World world, int seconds) {
    for (int i = 0; i < seconds; i++) {
      decide(world);
      for (MoveKind kind : List.of(MoveKind.SPREAD, MoveKind.BALANCE)) {
        pending(world, kind).forEach((segment, wanted) -> comesTrue(world, segment, wanted));
      }
    }
  }

  private static long roles(World world, int node) {
    NodeId wanted = id(node);
    return world.configurations.values().stream().filter(it -> it.primary().equals(wanted)).count();
  }

  @Test
  void aFarNodeDividesItsRolesAmongTheNearOnesAndGetsNoneBack() {
    World world = apart(three(96, 0.01), 30, 2, 1);
    run(world, 2);
    assertEquals(List.of(0L, 48L, 48L), List.of(roles(world, 1), roles(world, 2), roles(world, 3)));
    assertTrue(balancer.log().entries().getLast().what().contains("to nearer node"));
    run(world, 600);
    assertEquals(0, roles(world, 1));
    assertTrue(balancer.isSettled(nowMillis * 1_000_000));
  }

  @ParameterizedTest
  @CsvSource({
    "30, 30, 30",
    "70, 60, 60",
    "4, 1, 1",
    "30, 0, 0",
    "30, 1, 0",
    "30, 30, 1",
    "0, 1, 1"
  })
  void allLeadIfNoNodeIsClearlyFarther(int first, int second, int third) {
    World world = apart(three(96, 0.01), first, second, third);
    run(world, 120);
    assertEquals(32, roles(world, 1));
  }

  @Test
  void aFarNodeKeepsWhatTheNearOnesCannotCarry() {
    World world = apart(three(96, 0.05), 30, 2, 2);
    run(world, 600);
    assertTrue(roles(world, 1) < 32);
    assertTrue(roles(world, 2) * 0.05 <= 0.75 * 4 * balancer.policy().nodeThreshold());
    assertTrue(roles(world, 3) * 0.05 <= 0.75 * 4 * balancer.policy().nodeThreshold());
  }

  @Test
  void anImbalanceTakesNoRoleToAFarNode() {
    World world = withFarThird(2.4, 2.4);
    run(world, 600);
    assertEquals(0, roles(world, 3));
  }

  @Test
  void anImbalanceLeavesEachSegmentItsNearMajority() {
    World world = apart(new World(4), 2, 2, 30, 30);
    world.nodes.forEach(node -> world.zones.put(node, "default"));
    world.backupShare = 0.5;
    for (int segment = 0; segment < 40; segment++) {
      world.place(segment, 1, 0.1, 1 + segment % 2, 1, 2, 3 + segment / 20);
    }
    run(world, 600);
    assertEquals(List.of(), said.stream().filter(it -> it.contains("ShedWanted")).toList());
  }

  @Test
  void anOverloadGoesToTheFarNodeIfTheNearOneHasNoRoomOnThatLoop() {
    World world = apart(new World(3), 2, 2, 30);
    world.nodes.forEach(node -> world.loopCounts.put(node, 4));
    for (int segment = 0; segment < 40; segment++) {
      boolean first = segment / 4 % 2 == 0;
      world.place(
          segment, 1, segment % 4 > 0 ? 0.001 : first ? 0.19 : 0.12, first ? 1 : 2, 1, 2, 3);
    }
    run(world, 120);
    assertTrue(roles(world, 3) > 0);
  }

  @Test
  void anOverloadGoesToANearMemberThatHasRoom() {
    World world = withFarThird(3.8, 0.2);
    run(world, 120);
    assertTrue(roles(world, 1) < 20);
    assertEquals(0, roles(world, 3));
  }

  @Test
  void anOverloadThatNoNearMemberCanTakeGoesToTheFarOne() {
    World world = withFarThird(3.8, 2.8);
    run(world, 120);
    assertTrue(roles(world, 3) > 0);
    assertFalse(roles(world, 1) * 3.8 / 20 > 4 * balancer.policy().nodeThreshold());
  }
}
