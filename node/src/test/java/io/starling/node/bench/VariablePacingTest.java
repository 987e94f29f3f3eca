package io.starling.node.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class VariablePacingTest {
  private double rate = 1_000;
  private final Pacing pacing = new Pacing.Variable(0, () -> rate);

  @Test
  void followsAChangeOfRate() {
    assertEquals(0, pacing.take(0));
    rate = 100;
    assertEquals(1_000_000, pacing.take(1_000_000));
    assertEquals(11_000_000, pacing.dueNanos(1_000_000));
  }

  @Test
  void catchesUpOnlyTheLastSecondOfAStall() {
    assertEquals(59_000_000_000L, pacing.take(60_000_000_000L));
    assertEquals(1_000, pacing.overdue(60_000_000_000L));
  }
}
