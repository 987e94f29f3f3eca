package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;
import static io.starling.node.control.balance.World.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Verdict;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.migration.MoveView;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 becomes overloaded after various histories. It must find relief, or say why not. */
class OverloadReliefTest extends BalancerFixture {
  private static final int SEGMENTS = 48;
  private static final double CORES = 4;

  private final World world = three(SEGMENTS, 0.02);

  private List<Integer> ledBy(int node) {
    return world.configurations.values().stream()
        .filter(each -> each.primary().equals(id(node)))
        .map(Configuration::segment)
        .toList();
  }

  private void load(int node, double utilisation) {
    List<Integer> led = ledBy(node);
    led.forEach(segment -> world.cores.put(segment, utilisation * CORES / led.size()));
  }

  private void complete(MoveKind kind) {
    pending(world, kind).forEach((segment, wanted) -> comesTrue(world, segment, wanted));
  }

  private void run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      decide(world);
      complete(MoveKind.BALANCE);
    }
  }

  private void assertRelievedWithin(int seconds) {
    run(seconds);
    double utilisation = ledBy(1).stream().mapToDouble(world.cores::get).sum() / CORES;
    assertTrue(
        utilisation <= balancer.policy().nodeThreshold(),
        () -> "at " + utilisation + ": " + balancer.report().stall());
  }

  private void lag(double... millis) {
    for (int i = 0; i < millis.length; i++) {
      world.lagMillis.put(id(i + 1), millis[i]);
    }
  }

  private boolean rolledBackFrom(int node) {
    return said.stream().anyMatch(each -> each.startsWith(node + ": TakeBack"));
  }

  private void refuse(MoveKind kind, int node) {
    pending(world, kind)
        .forEach((segment, wanted) ->
            balancer.happened(
                new MoveEvent.Refused(
                    new MoveView(world.configurations.get(segment), wanted, ids(node), true, 1, ""),
                    id(node),
                    "too slow"),
                nowMillis * 1_000_000,
                nowMillis));
  }

  @Test
  void nothingMovesToNodesThatAreAboutAsBusyWithPassingWork() {
    run(30);
    load(1, 0.9);
    for (int node = 2; node <= 3; node++) {
      load(node, 0.4);
      world.backgroundCpu.put(id(node), 0.45 * CORES);
    }
    List<Integer> before = ledBy(1);
    run(60);
    assertEquals(before, ledBy(1));
    world.backgroundCpu.clear();
    assertRelievedWithin(60);
  }

  @Test
  void aSmallerQuotaMovesNothingUntilThePeersCanHaveReportedTheirs() {
    IntStream.rangeClosed(1, 3).forEach(node -> load(node, 0.3));
    run(30);
    List<Integer> before = ledBy(1);
    world.ownCores = 1;
    run(3);
    assertEquals(before, ledBy(1));
    run(10);
    assertTrue(ledBy(1).size() < before.size());
  }

  @Test
  void aBusyNeighbourAfterTheFirstPlacementUndoesNothingAndBlocksNoLaterMove() {
    world.configurations.replaceAll((segment, known) -> known.withPrimary(id(1)));
    decide(world);
    complete(MoveKind.SPREAD);
    assertEquals(SEGMENTS / 3, ledBy(1).size());
    lag(15, 400, 15);
    run(45);
    lag(1, 1, 1);
    assertFalse(rolledBackFrom(2));
    load(1, 1);
    assertRelievedWithin(5);
  }

  @Test
  void rollbacksFromAllPeersDoNotHoldAnOverloadedNodeBack() {
    decide(world, 5);
    for (int node = 2; node <= 3; node++) {
      balancer.order(
          world.configurations.get(3 * node),
          new Placement<>(id(node), ids(1, 2, 3)),
          0,
          nowMillis * 1_000_000,
          nowMillis);
      complete(MoveKind.MANUAL);
      world.lagMillis.put(id(node), 400.0);
      decide(world, 20);
      lag(1, 1, 1);
      assertTrue(rolledBackFrom(node));
    }
    load(1, 1);
    assertRelievedWithin(5);
  }

  @Test
  void refusalsHoldAnOverloadedNodeBackForHalfAMinuteAtMost() {
    load(1, 1);
    for (int i = 0; i < 25; i++) {
      decide(world);
      refuse(MoveKind.BALANCE, 2);
      refuse(MoveKind.BALANCE, 3);
    }
    assertTrue(
        balancer.report().stall().contains(Verdict.TARGET_DECLINED.text()),
        balancer.report().stall());
    assertRelievedWithin(10);
  }

  @Test
  void refusedMovesNeitherSpendTheBudgetNorHideTheStall() {
    load(1, 1);
    for (int i = 0; i < 70; i++) {
      decide(world);
      refuse(MoveKind.BALANCE, 2);
      refuse(MoveKind.BALANCE, 3);
      assertEquals(i >= 10, balancer.report().stall().contains("refused"), "second " + i);
    }
    assertEquals(
        0,
        balancer
            .preview(world.around(), world.structural(), nowMillis * 1_000_000, nowMillis)
            .orElseThrow()
            .view()
            .past()
            .windowSegments());
  }

  @Test
  void aMoveThatIsRolledBackAgainWaitsTwiceAsLong() {
    SegmentMemory memory = new SegmentMemory(300_000);
    memory.hurt(0, id(2), 0);
    assertEquals(ids(), memory.refusedUnderOverload(0, node -> true, 30_000));
    memory.moved(0, 30_000);
    memory.hurt(0, id(2), 50_000);
    assertEquals(ids(2), memory.refusedUnderOverload(0, node -> true, 109_999));
    assertEquals(ids(), memory.refusedUnderOverload(0, node -> true, 110_000));
    assertEquals(ids(), memory.refusedUnderOverload(1, node -> true, 50_000));
  }

  @Test
  void theCooldownOfAMoveForLoadHoldsAndIsNamed() {
    ledBy(1).forEach(segment -> balancer.moved(new Moved(segment, 1), nowMillis));
    load(1, 1);
    run(119);
    assertEquals(SEGMENTS / 3, ledBy(1).size());
    assertTrue(
        balancer.report().stall().endsWith(Verdict.SEGMENT_FROZEN.text() + " (until 00:18:40 UTC)"),
        balancer.report().stall());
    assertRelievedWithin(1);
  }

  @Test
  void theCooldownOfAFillYieldsToOverloadOnAllMembers() {
    world.operationsPerSecond = 1000;
    world.nodes.add(id(4));
    decide(world);
    Set<Integer> copied = pending(world, MoveKind.SPREAD).keySet();
    complete(MoveKind.SPREAD);
    assertEquals(List.of(), said);
    copied.forEach(segment -> world.cores.put(segment, CORES / copied.size()));
    assertRelievedWithin(5);
  }

  @Test
  void coldRolesStayWhileHotOnesInTheirCooldownKeepANodeJustAtRisk() {
    List<Integer> led = ledBy(1);
    led.subList(0, 4)
        .forEach(segment -> {
          world.cores.put(segment, 0.6);
          balancer.moved(new Moved(segment, 1), nowMillis);
        });
    led.subList(4, led.size()).forEach(segment -> world.cores.put(segment, 0.02));
    run(60);
    assertEquals(led, ledBy(1));
  }

  @Test
  void aNodeWhoseLoopsLagStillPassesRoles() {
    load(1, 1);
    lag(800, 1, 1);
    assertRelievedWithin(12);
  }

  @Test
  void itsOwnQueuesDoNotMakeThePeersLookDistant() {
    world.nodes.forEach(node -> world.roundTripNanos.put(node, 200_000L));
    run(5);
    load(1, 1);
    world.risk = 1;
    world.roundTripNanos.replaceAll((node, nanos) -> 50_000_000L);
    assertRelievedWithin(5);
  }

  @Test
  void overloadIsRelievedWhileEverySegmentWaitsToFillANode() {
    world.nodes.addAll(ids(4, 5, 6));
    decide(world);
    world.cores.replaceAll((segment, cores) -> 0.0);
    Set<Integer> waiting = pending(world, MoveKind.SPREAD).keySet();
    waiting.forEach(segment -> world.cores.put(segment, CORES / waiting.size()));
    assertRelievedWithin(12);
    assertFalse(pending(world, MoveKind.SPREAD).isEmpty(), "the other copies go on");
  }

  @Test
  void aNodeAddedToOverloadedOnesGetsCopiesAtOnceAndRolesSoonDespiteRefusals() {
    world.operationsPerSecond = 1000;
    for (int node = 1; node <= 3; node++) {
      load(node, 1);
    }
    lag(800, 800, 800);
    run(15);
    assertEquals("no other node has spare capacity; add nodes", balancer.report().stall());
    world.nodes.add(id(4));
    decide(world);
    assertTrue(pending(world, MoveKind.SPREAD).size() >= 8, "those that come without a role");
    refuse(MoveKind.SPREAD, 4);
    for (int i = 0; i < 32; i++) {
      run(1);
      complete(MoveKind.SPREAD);
    }
    assertTrue(ledBy(4).size() >= 3, () -> "leads " + ledBy(4));
  }

  @Test
  void aRefusedFillIsRepeatedAfterHalfAMinuteAlsoWithoutOverload() {
    run(15);
    world.nodes.add(id(4));
    decide(world);
    refuse(MoveKind.SPREAD, 4);
    run(25);
    assertTrue(pending(world, MoveKind.SPREAD).isEmpty());
    run(7);
    assertTrue(pending(world, MoveKind.SPREAD).size() >= 8, "those that come without a role");
  }

  @Test
  void aStallIsLoggedOnceAndEndsWithTheFirstMove() {
    world.behind.addAll(ids(2, 3));
    load(1, 1);
    run(10);
    assertEquals("", balancer.report().stall());
    run(120);
    assertTrue(
        balancer.stallWarning().endsWith(Verdict.NOT_IN_SYNC.text()), balancer.stallWarning());
    assertEquals(
        List.of("is overloaded and starts no move"),
        balancer.log().entries().stream().map(DecisionLog.Entry::what).toList());
    world.behind.clear();
    decide(world);
    assertEquals("", balancer.report().stall() + balancer.stallWarning());
  }

  @Test
  void namesAPauseAndLoadThatCannotMove() {
    world.backgroundCpu.put(id(1), 3.5);
    run(11);
    assertTrue(balancer.report().stall().contains("forwarding"), balancer.report().stall());
    balancer.pause(true, nowMillis);
    run(10);
    assertEquals("moves are paused", balancer.report().stall());
  }

  @Test
  void overloadOutranksFillingAndThePreviewShowsTheSameMoves() {
    load(1, 1);
    balancer.pause(true, nowMillis);
    world.nodes.add(id(4));
    decide(world, 3);
    List<Integer> previewed =
        balancer
            .preview(world.around(), world.structural(), nowMillis * 1_000_000, nowMillis)
            .orElseThrow()
            .decision()
            .moves()
            .stream()
            .map(Move::segment)
            .sorted()
            .toList();
    assertFalse(previewed.isEmpty() || balancer.hasPendingMoves());
    balancer.pause(false, nowMillis);
    decide(world);
    assertEquals(previewed, List.copyOf(pending(world, MoveKind.BALANCE).keySet()));
    assertFalse(pending(world, MoveKind.SPREAD).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"0, true", "0.5, false"})
  void onlyASureForecastStartsCopies(double error, boolean copies) {
    for (int segment = 0; segment < SEGMENTS; segment++) {
      world.place(segment, 1, 0.5 * CORES / 16, 1 + segment % 3, 1 + segment % 3);
    }
    decide(world, 30);
    world.forecastError = error;
    ledBy(1).forEach(segment -> world.coresAhead.put(segment, 0.7 * CORES / 16));
    decide(world, 10);
    assertEquals(copies, !pending(world, MoveKind.BALANCE).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"20, true", "3600, false"})
  void afterABurstOnlyAnImminentEventShortensTheWait(int secondsAhead, boolean moves) {
    balancer.pause(true, nowMillis);
    List.of(1, 2, 3).forEach(node -> load(node, 0.55));
    decide(world, 30);
    load(1, 0.9);
    decide(world, 8);
    load(1, 0.55);
    decide(world, 30);
    balancer.pause(false, nowMillis);
    decide(world, 2);
    assertTrue(balancer.outlook().isBursty());

    ledBy(1).forEach(segment -> world.coresAhead.put(segment, 0.79 * CORES / 16));
    balancer.outlook().setUntilEvent(Duration.ofSeconds(secondsAhead));
    decide(world, 10);
    assertEquals(moves, !pending(world, MoveKind.BALANCE).isEmpty());
  }
}
