package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 4 has joined nodes that serve clients. */
class WarmUpTest {
  private static final long SECOND = 1_000_000_000;

  /** Of which a node should have 64. */
  private static final int ROLES = 256;

  private final World world = new World(4);
  private WarmUp warmUp = new WarmUp(Duration.ofSeconds(14), 3);
  private long now = 1000 * SECOND;

  @BeforeEach
  void clientsAsk() {
    world.operationsPerSecond = 1000;
    holdCopies(8);
  }

  private void holdCopies(int count) {
    world.configurations.clear();
    for (int segment = 0; segment < count; segment++) {
      world.configurations.put(segment, new Configuration(segment, 1, id(1), world.nodes));
    }
  }

  private int rolesAfter(int seconds) {
    for (int i = 0; i < seconds; i++) {
      now += SECOND;
      warmUp.observe(world.around().statuses(), ROLES, now);
    }
    return warmUp.rolesMax(id(4));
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
    assertEquals(10, rolesAfter(2));
  }

  @Test
  void getsNoFurtherRolesWhileItIsSaturated() {
    int before = rolesAfter(15);
    world.loopCounts.put(id(4), 1);
    world.saturated.add(id(4));
    assertEquals(before, rolesAfter(100));
    world.saturated.clear();
    assertEquals(Integer.MAX_VALUE, rolesAfter(14));
  }

  @ParameterizedTest
  @CsvSource({
    "0.8, 1, 0.55, true, false",
    "0.8, 1, 0.65, true, true",
    "0.8, 1, 0.65, false, false",
    "0.8, 1, 0.79, false, true",
    "0.8, 2, 0.4, true, true",
    "2, 1, 0.4, true, true"
  })
  void aNodeInASmallQuotaIsFullOnlyIfItsLoopLeavesTheCompilersTooLittle(
      double cores, int loops, double busy, boolean saturated, boolean full) {
    world.ownCores = cores;
    world.loopCounts.put(id(1), loops);
    world.backgroundCpu.put(id(1), busy);
    world.saturated.add(id(saturated ? 1 : 2));
    rolesAfter(25);
    assertEquals(full, warmUp.isWarming(id(1)));
  }

  @Test
  void getsHalfOfItsShareWhileItsCompilersUseUpASmallQuota() {
    world.ownCores = 0.4;
    world.loopCounts.put(id(1), 1);
    world.compilerCpu = 0.4;
    rolesAfter(100);
    assertEquals(28, warmUp.rolesMax(id(1)), "the last step below half");

    world.compilerCpu = 0;
    rolesAfter(8);
    assertFalse(warmUp.isWarming(id(1)));
  }

  @Test
  void getsAllOfItsShareIfItsCompilersMayExceedASmallRequest() {
    world.ownCores = 0.4;
    world.loopCounts.put(id(1), 1);
    world.compilerCpu = 0.8;
    rolesAfter(25);
    assertFalse(warmUp.isWarming(id(1)));
  }

  @Test
  void getsNoFurtherRolesWhileManyAreOnTheirWay() {
    int before = rolesAfter(13);
    warmUp.planned(Map.of(id(4), 3));
    assertEquals(before, rolesAfter(100));
    warmUp.planned(Map.of(id(3), 3, id(4), 2));
    assertEquals(Integer.MAX_VALUE, rolesAfter(12));
  }

  @Test
  void mayLeadAllAtOnceIfTheSettingsSaySo() {
    warmUp = new WarmUp(Duration.ZERO, 3);
    assertEquals(Integer.MAX_VALUE, rolesAfter(1));
  }

  @Test
  void waitsForNothingIfNobodyIsDisturbed() {
    world.operationsPerSecond = 0;
    assertEquals(Integer.MAX_VALUE, rolesAfter(1));
  }

  @Test
  void mayLeadNothingAtFirstAndThenEvenlyMore() {
    assertEquals(0, rolesAfter(10));
    assertEquals(1, rolesAfter(1));
    assertEquals(33, rolesAfter(7));
    assertTrue(warmUp.isWarming(id(4)));
    rolesAfter(7);
    assertFalse(warmUp.isWarming(id(4)));
  }

  @Test
  void leadsNothingUntilItHasSomeCopies() {
    holdCopies(7);
    assertEquals(0, rolesAfter(30));
    holdCopies(8);
    assertEquals(1, rolesAfter(1));
  }

  @Test
  void leadsInTheEndIfItGetsNoMoreCopies() {
    holdCopies(3);
    assertEquals(0, rolesAfter(60));
    assertEquals(1, rolesAfter(1));
  }

  @Test
  void takesAsLongAsTheSettingsSay() {
    warmUp = new WarmUp(Duration.ofMinutes(8), 3);
    assertEquals(1, rolesAfter(11));
    assertEquals(33, rolesAfter(240));
  }

  @Test
  void waitsForNoCopiesIfEachComesWithItsRole() {
    warmUp = new WarmUp(Duration.ofSeconds(14), 1);
    holdCopies(0);
    assertEquals(1, rolesAfter(11));
  }
}
