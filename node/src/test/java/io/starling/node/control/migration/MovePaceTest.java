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

  private long now;

  private double step(double commands, double p99, double lag, boolean ships) {
    now += STEP;
    return pace.next(new Sample(commands, p99, p99, lag, ships), now);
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
    steps(30, 20, true);
    for (int i = 0; i < 40; i++) {
      assertEquals(1e6, step(3, 900, 0, true));
    }
  }

  @Test
  void clientsThatAskNothingAreGoneOnlyAfterAWhile() {
    steps(20, 1, false);
    steps(30, 20, true);
    for (int i = 0; i < 16; i++) {
      assertTrue(step(0, 0, 0, true) < 12e6);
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
    assertEquals(1e6, steps(30, 20, true));
  }

  @Test
  void aMildSlowdownHoldsTheBaseRate() {
    steps(20, 1, false);
    assertEquals(8e6, steps(12, 3, true));
    assertTrue(steps(20, 1, true) > 16e6);
    assertEquals(8e6, steps(12, 3, true));
  }

  @Test
  void aVeryLateLoopGoesBelowTheBaseRate() {
    steps(20, 1, false);
    steps(12, 3, true);
    step(1000, 1, 60, true);
    assertTrue(step(1000, 1, 60, true) < 5e6);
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
    assertEquals(1e6, steps(100, 20, true));
    assertTrue(steps(600, 20, true) > 10e6);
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
