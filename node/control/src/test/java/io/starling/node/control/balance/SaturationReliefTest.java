package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MoveKind;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three nodes of four loops. Twelve of the 36 segments that node 1 leads on loop 0 become hot. */
class SaturationReliefTest extends BalancerFixture {
  private static final List<Integer> HOT = IntStream.range(0, 12).map(i -> 12 * i).boxed().toList();

  private final World world = three(432, 0.0002);

  @BeforeEach
  void settle() {
    world.nodes.forEach(node -> world.loopCounts.put(node, 4));
    decide(world, 5);
  }

  private void saturate(double cores) {
    HOT.forEach(segment -> world.cores.put(segment, cores / HOT.size()));
    world.saturated.add(id(1));
  }

  private Set<Integer> leaving() {
    return pending(world, MoveKind.BALANCE).keySet();
  }

  private long sentTo(int node) {
    return pending(world, MoveKind.BALANCE).values().stream()
        .filter(each -> each.placement().primary().equals(id(node)))
        .count();
  }

  @Test
  void theFirstDecisionSharesTheLoopsWorkEvenly() {
    saturate(1);
    decide(world);
    assertEquals(List.of(4L, 4L), List.of(sentTo(2), sentTo(3)));
    assertTrue(HOT.containsAll(leaving()));
    assertTrue(leaving().stream().allMatch(balancer::isUrgent));
    assertEquals(
        8,
        balancer.log().entries().stream()
            .filter(each -> each.reason().sentence().contains("requests are waiting"))
            .count());
  }

  @Test
  void aSmallStepWaitsForThePeersNextReports() {
    IntStream.of(4, 8).forEach(segment -> world.cores.put(segment, 0.45));
    saturate(1);
    decide(world);
    assertEquals(Set.of(), leaving());
    IntStream.of(4, 8).forEach(segment -> world.cores.put(segment, 0.0002));
    decide(world);
    assertEquals(8, leaving().size());
  }

  @Test
  void noOtherRuleMovesLoadWhileANewSaturationWaitsForReports() {
    IntStream.of(4, 8).forEach(segment -> world.cores.put(segment, 0.45));
    balancer.pause(true, nowMillis);
    IntStream.range(0, 144).forEach(i -> world.cores.put(3 * i, i % 4 == 0 ? 0.0002 : 0.03));
    decide(world, 40);
    balancer.pause(false, nowMillis);
    saturate(1);
    decide(world);
    assertEquals(Set.of(), leaving());
  }

  @Test
  void aSmallStepIsSoonFollowedByTheRest() {
    IntStream.of(4, 8).forEach(segment -> world.cores.put(segment, 0.45));
    saturate(1);
    decide(world, 2);
    int first = leaving().size();
    IntStream.of(4, 8).forEach(segment -> world.cores.put(segment, 0.0002));
    decide(world, 2);
    assertTrue(first > 0 && first < 6, first + " roles");
    assertEquals(8, leaving().size());
  }

  @Test
  void workThatIsOnItsWayIsNotShedAgain() {
    saturate(1);
    decide(world, 8);
    assertEquals(8, leaving().size());
  }

  @Test
  void itsOwnLagDoesNotStopIt() {
    saturate(1);
    world.lagMillis.put(id(1), 900.0);
    decide(world);
    assertEquals(8, leaving().size());
  }

  @Test
  void aNodeThatIsSlowWithNoMoreWorkThanTheOthersMovesNothing() {
    world.cores.replaceAll((segment, cores) -> 0.013);
    decide(world, 30);
    world.saturated.add(id(1));
    decide(world, 5);
    assertEquals(Set.of(), leaving());
  }

  @Test
  void aRiseOnAllSegmentsWaitsForThePeersReports() {
    world.nodes.forEach(node -> world.loopCounts.put(node, 1));
    IntStream.range(0, 144).forEach(i -> world.cores.put(3 * i, 0.017));
    world.saturated.add(id(1));
    decide(world);
    assertEquals(Set.of(), leaving());
    decide(world);
    assertTrue(leaving().size() > 16, leaving()::toString);
  }

  @Test
  void aNodeThatHasJustReceivedLoadFirstWorksOffTheBacklog() {
    balancer.moved(new Moved(0, 1, 1), nowMillis);
    saturate(1);
    decide(world, 3);
    assertEquals(Set.of(), leaving());
    decide(world);
    assertEquals(8, leaving().size());
  }

  @Test
  void aPeerThatIsSaturatedOrHasNoCpuTimeLeftGetsNothing() {
    saturate(1);
    world.saturated.add(id(2));
    world.backgroundCpu.put(id(3), 0.88);
    decide(world, 5);
    assertEquals(Set.of(), leaving());
  }

  @Test
  void ifAllAreSaturatedTheReasonSaysToGrowEvenAfterABurst() {
    world.cores.replaceAll((segment, cores) -> 0.03);
    decide(world, 8);
    world.cores.replaceAll((segment, cores) -> 0.0002);
    decide(world, 20);
    assertTrue(balancer.outlook().isBursty());
    world.cores.replaceAll((segment, cores) -> 0.03);
    world.saturated.addAll(world.nodes);
    decide(world, 15);
    assertEquals(Set.of(), leaving());
    assertEquals(
        "no other node has spare capacity; add nodes (the best move of segment 0 is ruled out: "
            + "the target is at least as busy, or over its own threshold)",
        balancer.stallWarning());
  }

  @Test
  void noRoleGoesToMembersThatBearTheSameWritesButHaveNotReportedThem() {
    world.backupShare = 0.7;
    saturate(1);
    decide(world, 2);
    assertEquals(Set.of(), leaving());
  }

  @Test
  void copiesMoveIfRolesHelpLittleAndOnlyAsManyAsEndTheSaturation() {
    world.nodes.add(id(4));
    world.loopCounts.put(id(4), 4);
    decide(world, 5);
    world.backupShare = 0.75;
    saturate(1);
    decide(world, 4);
    assertEquals(List.of(0L, 0L, 4L), List.of(sentTo(2), sentTo(3), sentTo(4)));
    assertTrue(leaving().stream().allMatch(balancer::isUrgent));
  }

  @Test
  void theCooldownYieldsAfterAStayThatDoublesWithEachRelief() {
    HOT.forEach(segment -> balancer.moved(new Moved(segment, 1, 3), nowMillis));
    saturate(1);
    decide(world, 7);
    assertEquals(Set.of(), leaving());
    decide(world);
    assertEquals(8, leaving().size());
    pending(world, MoveKind.BALANCE)
        .forEach((segment, wanted) -> comesTrue(world, segment, wanted));
    assertFalse(said.isEmpty());
    said.forEach(message -> assertTrue(message.endsWith("reliefs=4]"), message));
  }

  @Test
  void theCooldownAlsoYieldsForASaturatedBackup() {
    world.nodes.add(id(4));
    balancer.moved(new Moved(0, 1, 1), nowMillis);
    nowMillis += 2000;
    world.saturated.add(id(2));
    balancer.asked(
        id(2), new ShedWanted(0, 1, id(4)), world.around(), nowMillis * 1_000_000, nowMillis);
    assertEquals(Set.of(0), leaving());
    comesTrue(world, 0, pending(world, MoveKind.BALANCE).get(0));
    assertTrue(said.getFirst().endsWith("reliefs=2]"), said::toString);
  }

  @Test
  void aLargeSegmentStaysIfTheRivalsWouldOverfillItsTargetTogether() {
    List.of(0, 12, 24).forEach(segment -> world.cores.put(segment, 0.33));
    world.cores.put(8, 0.3);
    world.saturated.addAll(World.ids(1, 2));
    decide(world, 5);
    assertEquals(Set.of(), leaving());
  }

  @Test
  void smallCopiesDoNotFollowALargeOne() {
    world.nodes.add(id(4));
    world.loopCounts.put(id(4), 4);
    decide(world, 5);
    world.backupShare = 0.75;
    saturate(0.36);
    List.of(0, 12, 24, 36).forEach(segment -> world.cores.put(segment, 0.19));
    List.of(12, 24, 36)
        .forEach(segment -> balancer.moved(new Moved(segment, 1, 0), nowMillis + 2000));
    decide(world, 2);
    assertEquals(Set.of(0), leaving());
  }

  @Test
  void aReliefIsNotRolledBack() {
    saturate(1);
    decide(world);
    pending(world, MoveKind.BALANCE)
        .forEach((segment, wanted) -> comesTrue(world, segment, wanted));
    world.saturated.clear();
    world.lagMillis.put(id(2), 400.0);
    decide(world, 30);
    assertTrue(said.stream().noneMatch(message -> message.contains("TakeBack")), said::toString);
  }

  @Test
  void coldSegmentsStayWhenTheHotOneCannotLeave() {
    world.cores.put(0, 3.5);
    world.saturated.add(id(1));
    decide(world, 40);
    assertEquals(Set.of(), leaving());
  }

  @Test
  void copiesStartInTheSecondMeasureIfRolesCannotHelp() {
    world.nodes.add(id(4));
    world.loopCounts.put(id(4), 4);
    decide(world, 5);
    world.backupShare = 0.75;
    saturate(1);
    decide(world);
    assertEquals(0, sentTo(4));
    decide(world);
    assertEquals(4, sentTo(4));
  }
}
