package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.status.NodeStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 4 has joined nodes that serve clients. */
class WarmUpTest {
  private static final long SECOND = 1_000_000_000;

  /** Of which a node should have 64: it is given those with the seventh step. */
  private static final int ROLES = 256;

  private final World world = new World(4);
  private WarmUp warmUp = new WarmUp(Duration.ofSeconds(14));
  private long now = 1000 * SECOND;

  @BeforeEach
  void clientsAsk() {
    world.operationsPerSecond = 1000;
  }

  private int rolesAfter(int seconds) {
    for (int i = 0; i < seconds; i++) {
      now += SECOND;
      warmUp.observe(world.around().statuses(), ROLES, now);
    }
    return warmUp.rolesMax(id(4));
  }

  @Test
  void mayLeadNothingAtFirstAndTwiceAsMuchWithEachCalmWhile() {
    assertEquals(0, rolesAfter(10));
    assertEquals(1, rolesAfter(1));
    assertEquals(3, rolesAfter(2));
    assertEquals(7, rolesAfter(2));
    assertTrue(warmUp.isWarming(id(4)));
    rolesAfter(30);
    assertFalse(warmUp.isWarming(id(4)));
  }

  @Test
  void isGivenNoMoreWhileItsLoopsAreLate() {
    world.lagMillis.put(id(4), 300.0);
    assertEquals(0, rolesAfter(60));
    world.lagMillis.put(id(4), 10.0);
    assertEquals(0, rolesAfter(1));
    assertEquals(1, rolesAfter(1));
    assertEquals(3, rolesAfter(2));
    world.lagMillis.put(id(4), 300.0);
    assertEquals(3, rolesAfter(20));
  }

  @Test
  void isGivenNoMoreWhileItsCompilersTakeAllOfItsCpu() {
    world.backgroundCpu.put(id(4), 4.0);
    assertEquals(1, rolesAfter(60));
    world.backgroundCpu.put(id(4), 3.0);
    assertEquals(3, rolesAfter(2));
  }

  @Test
  void getsNoRoleUntilItsScratchLoadHasEnded() {
    List<NodeStatus> warming =
        world.around().statuses().stream()
            .map(it -> new NodeStatus(it.nodeId(), it.stamp(), it.report().withWarming(true)))
            .toList();
    for (int i = 0; i < 16; i++) {
      now += SECOND;
      warmUp.observe(warming, ROLES, now);
    }
    assertEquals(0, warmUp.rolesMax(id(4)));
    assertEquals(1, rolesAfter(1));
  }

  @Test
  void getsItsRolesBackStepByStepWhenItIsWellAgain() {
    rolesAfter(60);
    assertFalse(warmUp.isWarming(id(4)));
    for (int second = 0; second < 300; second++) {
      warmUp.ails(id(4));
      assertEquals(0, rolesAfter(1));
    }
    assertEquals(0, rolesAfter(9));
    assertEquals(1, rolesAfter(1));
    assertEquals(3, rolesAfter(2));
  }

  /** A machine that is too small for all of them does not keep one from its share. */
  @Test
  void isNotLateIfAllAre() {
    world.nodes.forEach(node -> world.lagMillis.put(node, 300.0));
    assertEquals(1, rolesAfter(11));
  }

  @Test
  void takesAsLongAsTheSettingsSay() {
    warmUp = new WarmUp(Duration.ofMinutes(7));
    assertEquals(1, rolesAfter(11));
    assertEquals(1, rolesAfter(59));
    assertEquals(3, rolesAfter(1));
    assertEquals(63, rolesAfter(299));
    assertEquals(127, rolesAfter(1));
  }

  @Test
  void mayLeadAllAtOnceIfTheSettingsSaySo() {
    warmUp = new WarmUp(Duration.ZERO);
    assertEquals(Integer.MAX_VALUE, rolesAfter(1));
  }

  @Test
  void waitsForNothingIfNobodyIsDisturbed() {
    world.operationsPerSecond = 0;
    assertEquals(Integer.MAX_VALUE, rolesAfter(1));
  }
}
