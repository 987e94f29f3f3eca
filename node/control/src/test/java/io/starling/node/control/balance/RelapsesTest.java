package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RelapsesTest {
  private static final long MINUTE = 60_000;
  private final Relapses relapses = new Relapses(Duration.ofSeconds(30));

  @Test
  void stepsAgainstOneImbalanceCauseNoWait() {
    for (int minute = 1; minute <= 6; minute++) {
      relapses.attempted(MINUTE, minute * MINUTE);
    }
    assertEquals(0, relapses.waitSeconds(6 * MINUTE));
  }

  @Test
  void anImbalanceThatKeepsReturningDoes() {
    for (int minute = 1; minute <= 6; minute++) {
      relapses.attempted(minute * MINUTE, minute * MINUTE);
    }
    assertTrue(relapses.waitSeconds(6 * MINUTE) > 400);
  }
}
