package io.starling.node.control.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.control.migration.MovePace.Sample;
import org.junit.jupiter.api.Test;

class MovePaceTest {
  private static final double CAP = 500e6;
  private static final long STEP = 250_000_000;

  private final MovePace pace = new MovePace(CAP, 0);
  private MigrationPriority priority = MigrationPriority.HIGH;
  private long now;

  private double step(double commands, double p99, double lag, boolean ships) {
    now += STEP;
    return pace.next(
        new Sample(commands, p99, p99, lag, ships ? priority : MigrationPriority.NONE), now);
  }

  private double steps(int count, double p99, boolean ships) {
    double rate = 0;
    for (int i = 0; i < count; i++) {
      rate = step(1000, p99, 0, ships);
    }
    return rate;
  }

  @Test
  void shipsAsFastAsItMayWhileNobodyIsDisturbed() {
    assertEquals(CAP, step(0, 0, 100, true));
    assertFalse(pace.isLimited());
  }

  @Test
  void clientsThatAskLittleBecauseTheyWaitAreNotGone() {
    steps(20, 1, false);
    steps(30, 2, true);
    for (int i = 0; i < 40; i++) {
      assertEquals(1e6, step(3, 900, 0, true));
    }
  }

  @Test
  void clientsThatAskNothingAreGoneOnlyAfterAWhile() {
    steps(20, 1, false);
    steps(30, 2, true);
    for (int i = 0; i < 16; i++) {
      assertTrue(step(0, 0, 0, true) < 10e6);
    }
    for (int i = 0; i < 4; i++) {
      step(0, 0, 0, true);
    }
    assertEquals(CAP, step(0, 0, 0, true));
  }

  @Test
  void clientsThatWentBeforeAMoveBeganHoldNothingUp() {
    steps(20, 1, false);
    assertEquals(CAP, step(0, 0, 0, true));
  }

  @Test
  void beginsSlowlyWithClientsAndGrowsWhileTheyFeelNothing() {
    assertTrue(steps(20, 1, false) < 10e6);
    assertTrue(pace.isLimited());
    double first = steps(1, 1, true);
    double second = steps(4, 1, true);
    assertTrue(second > 2 * first, first + " then " + second);
    assertEquals(CAP, steps(100, 1.2, true));
  }

  @Test
  void givesWayToClientsDownToAFloor() {
    steps(20, 1, false);
    double before = steps(12, 1, true);
    assertTrue(steps(1, 2, true) < 0.7 * before);
    assertEquals(1e6, steps(30, 2, true));
  }

  @Test
  void whatIsNotPressingBeginsLowerAndGivesWayFurther() {
    priority = MigrationPriority.LOW;
    steps(20, 1, false);
    assertTrue(steps(1, 1, true) < 3e5);
    assertTrue(steps(20, 1, true) > 5e6);
    assertTrue(steps(30, 2, true) < 1.2e5);
    assertTrue(steps(4, 1, true) < 4e5);
  }

  @Test
  void whatIsNotPressingDoesNotTakeALongDisturbanceForUsual() {
    priority = MigrationPriority.LOW;
    steps(70, 1, false);
    steps(50, 50, false);
    assertTrue(steps(8, 10, true) < 1.2e5);
  }

  @Test
  void whatHurtsFromItsFirstMomentIsNotTakenForUsualAtOnce() {
    priority = MigrationPriority.LOW;
    steps(200, 1, false);
    assertTrue(steps(100, 2, true) < 2e5);
  }

  @Test
  void whatIsNotPressingEndsAsWell() {
    priority = MigrationPriority.LOW;
    steps(20, 1, false);
    double rate = 0;
    // A good moment now and then, so that the bad ones never pass for usual.
    for (int round = 0; round < 50; round++) {
      steps(1, 1, true);
      rate = steps(19, 2, true);
    }
    assertEquals(1e6, rate);
    steps(20, 1, false);
    assertTrue(steps(1, 1, true) < 3e5);
  }

  @Test
  void whatIsPressingIsNotHeldUpByWhatIsNot() {
    priority = MigrationPriority.LOW;
    steps(20, 1, false);
    assertTrue(steps(8, 2, true) < 2e5);
    priority = MigrationPriority.HIGH;
    assertEquals(1e6, steps(1, 2, true));
  }

  @Test
  void growsSlowlyOnceItWasTooMuch() {
    steps(20, 1, false);
    steps(12, 1, true);
    double backed = steps(1, 2, true);
    assertEquals(backed + 2e6, steps(4, 1, true), 1);
  }

  @Test
  void aLoopThatComesLateCountsAsWell() {
    steps(20, 1, false);
    double before = steps(8, 1, true);
    assertTrue(step(1000, 1, 15, true) < before);
  }

  @Test
  void whatIsNoBetterAtTheFloorIsNotBlamedOnMoves() {
    steps(20, 1, false);
    assertEquals(1e6, steps(100, 3, true));
    assertTrue(steps(600, 3, true) > 10e6);
  }

  @Test
  void aDisturbanceJustBeforeAMoveIsNotTakenForUsual() {
    steps(120, 1, false);
    steps(16, 50, false);
    assertEquals(1e6, steps(8, 10, true));
  }

  @Test
  void whatComesBackAllTheTimeIsUsual() {
    for (int round = 0; round < 40; round++) {
      steps(2, 1, false);
      steps(1, 50, false);
    }
    assertTrue(steps(8, 50, true) > 8e6);
  }

  @Test
  void theNextMoveIsMeasuredAgainstWhatWasFeltBetween() {
    steps(20, 1, false);
    steps(20, 1, true);
    steps(120, 4, false);
    assertTrue(steps(8, 4.2, true) > 8e6);
  }
}
