package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static io.starling.node.control.balance.World.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.migration.MoveView;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What node 1 decides, second by second. */
class BalancerDecisionsTest extends BalancerFixture {

  @Test
  void whatANodeTakesForItselfCountsAsWell() {
    World world = three(48, 0.1);
    world.backgroundCpu.put(id(1), 1.5);
    decide(world, 100);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.BALANCE), "it may only be starting");
    decide(world, 30);
    assertFalse(pending(world, MoveKind.BALANCE).isEmpty(), "node 1 is busier than the others");
  }

  /** The dearest that it would be to part a segment from others. */
  private double costOfParting(World world, int segment) {
    return balancer
        .preview(world.around(), world.structural(), nowMillis * 1_000_000, nowMillis)
        .orElseThrow()
        .explain(segment)
        .stream()
        .mapToDouble(explanation -> explanation.costs().coLocation())
        .max()
        .orElseThrow();
  }

  @Test
  void partingSegmentsThatAreUsedTogetherCosts() {
    World world = three(6, 0.5);
    decide(world);
    assertEquals(0, costOfParting(world, 0));
    world.coAccessed.put(0, List.of(3));
    assertTrue(costOfParting(world, 0) > 0, "segments 0 and 3 are both led by this node");
    world.coAccessed.put(0, List.of(1));
    assertEquals(0, costOfParting(world, 0), "segment 1 is led by another");
  }

  @Test
  void loadIsNotEvenedOutWhileANodeIsFilled() {
    World world = three(96, 0);
    for (int segment = 0; segment < 96; segment += 3) {
      world.cores.put(segment, 0.06);
    }
    world.nodes.add(id(4));
    decide(world);
    SortedMap<Integer, MigrationRequest> pending = pending(world, MoveKind.SPREAD);
    assertFalse(pending.isEmpty());
    pending.forEach((segment, wanted) -> comesTrue(world, segment, wanted));
    decide(world, 30);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.BALANCE));
  }

  /** Balancing is suspended while one of three nodes ails. */
  @Test
  void aNodeThatWasJustFilledGetsItsRolesBackAfterAnAilment() {
    World world = three(48, 0);
    for (int round = 0; round < 2; round++) {
      world.leaves.put(id(3), NodeLifecycle.YIELDS);
      for (int segment = 0; segment < 48; segment++) {
        world.place(segment, 1 + 10 * round, 0, segment < 32 ? 1 : 2, 1, 2, 3);
      }
      decide(world, 5);
      world.leaves.remove(id(3));
      decide(world);
      assertFalse(pending(world, MoveKind.SPREAD).isEmpty(), "round " + round);
      pending(world, MoveKind.SPREAD).forEach((segment, to) -> comesTrue(world, segment, to));
      decide(world);
      for (int segment = 0; segment < 48; segment++) {
        world.place(segment, 5 + 10 * round, 0, 1 + segment % 3, 1, 2, 3);
      }
      decide(world, 5);
    }
  }

  @Test
  void aWishForANodeThatIsGoneIsForgotten() {
    World world = three(96, 0);
    world.nodes.add(id(4));
    decide(world);
    assertFalse(pending(world, MoveKind.SPREAD).isEmpty());
    world.nodes.remove(id(4));
    decide(world);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.SPREAD));
  }

  @Test
  void passesRolesOnBeforeALoadComesThatIsForeseen() {
    World world = three(48, 0.05);
    decide(world, 5);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.BALANCE));
    for (int segment = 0; segment < 48; segment += 3) {
      world.coresAhead.put(segment, 0.25);
    }
    // The peers' reports get four seconds to show whether they expect the same.
    decide(world, 5);
    SortedMap<Integer, MigrationRequest> pending = pending(world, MoveKind.BALANCE);
    assertFalse(pending.isEmpty());
    pending.forEach((segment, wanted) ->
        assertEquals(world.configurations.get(segment).members(), wanted.placement().members()));
    String logged = balancer.log().entries().toString();
    assertTrue(logged.contains("ahead of forecast load"), logged);
    assertLastReason(
        "is forecast to reach 100% within 60 min; the probability of exceeding the 65% threshold is 100%.");
  }

  @Test
  void comesToRestWhenWhatIsForeseenIsSpread() {
    World world = three(48, 0.05);
    for (int segment = 0; segment < 48; segment += 3) {
      world.coresAhead.put(segment, 0.25);
    }
    int moves = 0;
    for (int second = 0; second < 600; second++) {
      decide(world);
      SortedMap<Integer, MigrationRequest> pending = pending(world, MoveKind.BALANCE);
      pending.forEach((segment, wanted) -> comesTrue(world, segment, wanted));
      assertTrue(second < 300 || pending.isEmpty(), "still moves in second " + second);
      moves += pending.size();
    }
    assertTrue(moves > 0 && moves <= 16, moves + " moves");
  }

  /** Node 1 leads everything that is asked for, and passes roles. */
  private static World skewed() {
    World world = three(48, 0.02);
    for (int segment = 0; segment < 48; segment += 3) {
      world.cores.put(segment, 0.18);
    }
    world.nodes.forEach(node -> world.p99Millis.put(node, 2.0));
    world.nodes.forEach(node -> world.lagMillis.put(node, 1.0));
    return world;
  }

  /** All nodes of a cache are full: that makes none busier than the others, nor hides who is. */
  @Test
  void aNodeOfAFullCacheShedsWhatKeepsItBusy() {
    World world = skewed();
    world.memoryUsed = 1e9;
    world.evicts = true;
    assertEquals(0, firstShed(world) % 3, "node 1 leads it");
  }

  private int firstShed(World world) {
    for (int second = 0; second < 200 && pending(world, MoveKind.BALANCE).isEmpty(); second++) {
      decide(world);
    }
    return pending(world, MoveKind.BALANCE).firstKey();
  }

  @Test
  void aRoleIsForNobodyWhoseCopyIsBehind() {
    World world = skewed();
    world.behind.addAll(ids(2, 3));
    decide(world, 60);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.BALANCE));
    world.behind.clear();
    assertEquals(0, firstShed(world) % 3, "node 1 leads it");
  }

  @Test
  void aMoveThatHurtsGoesBackAndIsNotTriedAgain() {
    World world = skewed();
    int segment = firstShed(world);
    MigrationRequest wanted = pending(world, MoveKind.BALANCE).get(segment);
    Configuration former = world.configurations.get(segment);
    Configuration now = comesTrue(world, segment, wanted);
    world.lagMillis.put(now.primary(), 400.0);
    decide(world, 30);
    String back = now.primary().low() + ": " + new TakeBack(segment, now.epoch());
    int asked = Collections.frequency(said, back);
    assertTrue(asked > 1, "a message may be lost: " + said);
    Configuration undone = now.withMembers(former.primary(), former.members());
    world.configurations.put(segment, undone);
    balancer.adopted(now, undone, nowMillis * 1_000_000, nowMillis);
    int before = said.size();
    decide(world, 240);
    pending(world, MoveKind.BALANCE)
        .values()
        .forEach(again -> assertFalse(again.placement().primary().equals(now.primary())));
    assertTrue(said.size() - before < 100);
    assertEquals(asked, Collections.frequency(said, back), "it is in a later epoch");
  }

  @Test
  void aPauseOfTheTargetIsNoReasonToGoBack() {
    World world = skewed();
    int segment = firstShed(world);
    Configuration now = comesTrue(world, segment, pending(world, MoveKind.BALANCE).get(segment));
    decide(world, 7);
    world.lagMillis.put(now.primary(), 400.0);
    decide(world, 5);
    world.lagMillis.put(now.primary(), 1.0);
    decide(world, 30);
    assertFalse(said.contains(now.primary().low() + ": " + new TakeBack(segment, now.epoch())));
  }

  @Test
  void anOrderRestsWhileItsTargetIsOutOfSight() {
    World world = three(3, 0);
    Configuration known = world.configurations.get(0);
    balancer.order(
        known, new Placement<>(id(2), ids(1, 2, 3)), 1000, nowMillis * 1_000_000, nowMillis);
    decide(world);
    assertEquals(1, pending(world, MoveKind.MANUAL).size());
    world.nodes.remove(id(2));
    decide(world);
    assertEquals(0, pending(world, MoveKind.MANUAL).size());
    world.nodes.add(id(2));
    decide(world);
    assertEquals(1, pending(world, MoveKind.MANUAL).size());
    world.nodes.remove(id(2));
    decide(world, (int) Duration.ofMinutes(15).toSeconds());
    world.nodes.add(id(2));
    decide(world);
    assertEquals(0, pending(world, MoveKind.MANUAL).size(), "it has taken too long");
  }

  @Test
  void whoIsAskedToTakeBackGoesWhereTheSegmentWas() {
    World world = three(3, 0);
    Configuration former = new Configuration(7, 4, id(2), ids(2, 3, 4));
    Configuration now = new Configuration(7, 5, id(1), ids(1, 2, 3));
    world.nodes.add(id(4));
    world.configurations.put(7, now);
    balancer.adopted(former, now, 0, 0);
    balancer.takeBack(new TakeBack(7, 5), world.around(), 0, 0);
    MigrationRequest back = pending(world, MoveKind.UNDO).get(7);
    assertEquals(id(2), back.placement().primary());
    assertEquals(ids(2, 3, 4), back.placement().members());
    long decided = balancer.log().added();
    balancer.takeBack(new TakeBack(7, 5), world.around(), 0, 0);
    assertEquals(decided, balancer.log().added(), "it is on its way");
    balancer.order(now, new Placement<>(id(3), ids(1, 2, 3)), 1000, 0, 0);
    balancer.takeBack(new TakeBack(7, 5), world.around(), 0, 0);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.UNDO), "an order comes first");
  }

  @Test
  void aLateWordTakesNothingBack() {
    World world = three(3, 0);
    Configuration former = new Configuration(7, 4, id(2), ids(1, 2, 3));
    Configuration now = new Configuration(7, 5, id(1), ids(1, 2, 3));
    world.configurations.put(7, now);
    balancer.adopted(former, now, 0, 0);
    balancer.takeBack(new TakeBack(7, 4), world.around(), 0, 0);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.UNDO));
  }

  @Test
  void whatATargetIsNoGoodForIsWantedThereNoMore() {
    World world = three(96, 0);
    world.nodes.add(id(4));
    decide(world);
    int segment = pending(world, MoveKind.SPREAD).firstKey();
    MigrationRequest wanted = pending(world, MoveKind.SPREAD).get(segment);
    Configuration known = world.configurations.get(segment);
    MoveView move = new MoveView(known, wanted, ids(4), true, 1, "");
    balancer.happened(new MoveEvent.Refused(move, id(4), "it is slow"), 0, nowMillis);
    assertFalse(pending(world, MoveKind.SPREAD).containsKey(segment));
    decide(world);
    assertFalse(pending(world, MoveKind.SPREAD).containsKey(segment), "at the next look either");
  }

  @Test
  void whatAnOperatorOrdersGoesBackOnceIfItHurts() {
    World world = three(3, 0);
    world.nodes.add(id(4));
    world.p99Millis.put(id(4), 2.0);
    balancer.pause(true, nowMillis);
    decide(world, 5);
    assertTrue(goesBackAfterAnOrder(world, 0));
    assertFalse(goesBackAfterAnOrder(world, 0), "who orders it again means it");
  }

  private boolean goesBackAfterAnOrder(World world, int segment) {
    Configuration former = world.configurations.get(segment);
    balancer.order(
        former, new Placement<>(id(4), ids(2, 3, 4)), 1000, nowMillis * 1_000_000, nowMillis);
    Configuration now = comesTrue(world, segment, balancer.wanted(world.structural()).get(segment));
    int before = said.size();
    world.lagMillis.put(id(4), 400.0);
    decide(world, 30);
    world.lagMillis.put(id(4), 0.0);
    world.configurations.put(segment, former);
    decide(world, 30);
    return said.subList(before, said.size()).contains("4: " + new TakeBack(segment, now.epoch()));
  }

  @Test
  void theLogHasTheTermsOfTheRule() {
    World world = skewed();
    int segment = firstShed(world);
    DecisionLog.Entry entry =
        balancer.log().entries().stream()
            .filter(each -> each.segment() == segment)
            .findFirst()
            .orElseThrow();
    assertTrue(
        entry.terms().matches("source .*, target .*, gain .*, cost .*, minimum gain .*"),
        entry::terms);
    assertLastReason("is at 72%; the probability of exceeding the 65% threshold is 100%.");
  }

  @Test
  void anImbalanceBelowTheThresholdIsExplainedByTheAverage() {
    World world = skewed();
    world.cores.replaceAll((segment, cores) -> cores / 2);
    decide(world);
    assertLastReason("is at 36%, while the average node is 18.7% utilised.");
  }

  private void assertLastReason(String end) {
    assertEquals(
        "CPU load on node " + id(1) + " " + end,
        balancer.log().entries().getLast().reason().sentence());
  }

  @Test
  void saysWhyThePlanOfTheRuleIsNotCarriedOut() {
    World world = three(96, 0);
    decide(world);
    assertEquals("", balancer.latestDecision().standstill());
    world.nodes.add(id(4));
    decide(world);
    assertTrue(
        balancer
            .latestDecision()
            .standstill()
            .startsWith("load balancing waits until an underfilled node"));
    balancer.pause(true, nowMillis);
    decide(world);
    assertEquals("moves are paused", balancer.latestDecision().standstill());
  }

  @Test
  void pausedItEndsWhatItHasBegun() {
    World world = three(96, 0);
    world.nodes.add(id(4));
    decide(world);
    assertFalse(pending(world, MoveKind.SPREAD).isEmpty());
    balancer.pause(true, nowMillis);
    assertEquals(new TreeMap<>(), pending(world, MoveKind.SPREAD));
  }

  @Test
  void aNodeThatShedsCopiesByCountSaysThatItMustNotBeFilled() {
    World world = new World(6);
    for (int segment = 0; segment < 60; segment++) {
      int primary = segment < 8 ? 1 : 2 + segment % 5;
      world.place(segment, 1, 0, primary, 1, 2 + segment % 5, 2 + (segment + 1) % 5);
    }
    // No backup can take a primary role, so only copies can move.
    world.behind.addAll(world.nodes);
    assertFalse(balancer.outlook().report().hasShed());

    decide(world, 60);

    assertTrue(balancer.hasPendingMoves());
    assertTrue(balancer.outlook().report().hasShed());
  }
}
