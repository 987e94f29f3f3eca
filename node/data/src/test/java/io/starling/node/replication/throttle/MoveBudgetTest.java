package io.starling.node.replication.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MoveBudgetTest {
  private static final long MILLI = 1_000_000;
  private static final NodeId NODE = new NodeId(1, 1);
  private static final NodeId OTHER = new NodeId(1, 2);

  private final MoveBudget budget = new MoveBudget(1000 * MILLI, 0);
  private final List<String> done = new ArrayList<>();

  private void goOn(String what, long atMillis) {
    budget.goOn(() -> done.add(what), atMillis * MILLI);
  }

  @Test
  void loopsShareOneRateOfWhichEachCanUseAll() {
    MoveBucket bucket = new MoveBucket();
    MoveBudget other = new MoveBudget(1000 * MILLI, 0);
    budget.share(bucket);
    other.share(bucket);
    bucket.limit(1_000_000, Double.POSITIVE_INFINITY);
    other.spend(100_000, 0);
    goOn("a", 0);
    other.tick(90 * MILLI);
    budget.tick(10 * MILLI);
    budget.tick(99 * MILLI);
    assertEquals(List.of(), done);
    budget.tick(101 * MILLI);
    assertEquals(List.of("a"), done);
  }

  @Test
  void lateTicksDoNotLowerTheRate() {
    budget.limit(1_000_000, 0);
    for (int i = 0; i < 200; i++) {
      budget.acknowledge(10_000, () -> {}, 0);
    }
    for (int millis = 100; millis <= 900; millis += 100) {
      budget.tick(millis * MILLI);
    }
    assertEquals(900_000, (double) budget.spentBytes(), 10_000);
  }

  @Test
  void aTargetDeepInDebtTakesNoNewStream() {
    budget.limit(100_000, 0);
    budget.spend(150_000, 0);
    assertFalse(budget.mayAccept());
    budget.tick(501 * MILLI);
    assertTrue(budget.mayAccept());
  }

  @Test
  void withoutALimitNothingIsHeldBack() {
    budget.spend(1L << 40, 0);
    goOn("a", 0);
    assertEquals(List.of("a"), done);
  }

  @Test
  void whatIsOwedIsPaidBeforeAStreamGoesOn() {
    budget.limit(1_000_000, 0);
    budget.spend(100_000, 0);
    goOn("a", 0);
    budget.tick(99 * MILLI);
    assertEquals(List.of(), done);
    budget.tick(100 * MILLI);
    assertEquals(List.of("a"), done);
  }

  @Test
  void streamsGoOnInTurnAndEachPaysForTheNext() {
    budget.limit(1_000_000, 0);
    budget.spend(100_000, 0);
    budget.goOn(() -> budget.spend(100_000, 100 * MILLI), 0);
    goOn("b", 0);
    budget.tick(100 * MILLI);
    assertEquals(List.of(), done);
    budget.tick(200 * MILLI);
    assertEquals(List.of("b"), done);
  }

  @Test
  void nothingIsHeldForLongerThanASecond() {
    budget.limit(1, 0);
    budget.spend(1_000_000, 0);
    goOn("a", 0);
    goOn("b", 1);
    budget.tick(1000 * MILLI);
    assertEquals(List.of("a"), done);
    budget.tick(1001 * MILLI);
    assertEquals(List.of("a", "b"), done);
  }

  @Test
  void aPauseSavesUpNoMoreThanALittle() {
    budget.limit(1_000_000, 0);
    budget.tick(60_000 * MILLI);
    budget.spend(50_000, 60_000 * MILLI);
    goOn("a", 60_000);
    assertEquals(List.of(), done);
    budget.tick(60_010 * MILLI);
    assertEquals(List.of("a"), done);
  }

  @Test
  void noMoreStreamsBeginWhileAnythingIsOwed() {
    budget.limit(1_000_000, 0);
    budget.spend(100_000, 0);
    goOn("a", 0);
    assertFalse(budget.mayBegin(NODE, false));
    budget.tick(100 * MILLI);
    assertTrue(budget.mayBegin(NODE, false));
  }

  @Test
  void aStreamBeginsWhenOneOfThoseToItsNodeHasCome() {
    for (int i = 0; i < 2; i++) {
      assertTrue(budget.mayBegin(NODE, false));
      budget.begun(NODE);
    }
    budget.tick(0);
    assertFalse(budget.mayBegin(NODE, false));
    assertTrue(budget.mayBegin(OTHER, false), "nobody waits for the loop of another node");
    budget.shipped(NODE);
    assertTrue(budget.mayBegin(NODE, false));
  }

  @Test
  void aSmallCopyWaitsForNoStream() {
    budget.begun(NODE);
    budget.begun(NODE);
    assertTrue(budget.mayBegin(NODE, true));
    assertFalse(budget.mayBegin(NODE, false));
  }

  @Test
  void whoIsBusyWithOthersIsLeftAloneForAWhile() {
    budget.busy(NODE, 200 * MILLI);
    assertFalse(budget.mayBegin(NODE, false));
    assertTrue(budget.mayBegin(OTHER, false));
    budget.tick(200 * MILLI);
    assertTrue(budget.mayBegin(NODE, false));
  }

  @Test
  void anEndOfTheLimitForgivesWhatIsOwed() {
    budget.limit(1, 0);
    budget.spend(1_000_000, 0);
    goOn("a", 0);
    budget.limit(Double.POSITIVE_INFINITY, 0);
    budget.tick(0);
    assertEquals(List.of("a"), done);
    assertEquals(1_000_000, budget.spentBytes());
  }

  @Test
  void framesThatArriveTogetherAreAcknowledgedOneByOne() {
    budget.limit(1_000_000, 0);
    List.of("a", "b", "c").forEach(name -> budget.acknowledge(100_000, () -> done.add(name), 0));
    assertEquals(List.of("a"), done);
    budget.tick(100 * MILLI);
    assertEquals(List.of("a", "b"), done);
  }
}
