package io.starling.node.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A loop of one core whose wake-ups take a tenth of it, and each read 4 microseconds. */
final class WorkCostTest {
  private static final Demand READ = new Demand(1, 0, 0, 0, 0, 0, 0);

  private final WorkCost cost = new WorkCost();

  private void serve(double reads, int seconds) {
    for (int second = 0; second < seconds; second++) {
      cost.learn(reads, 0.1 + 4e-6 * reads, 0.1 + 4e-6 * reads, 1);
    }
  }

  private double marginalMicros() {
    return 1e6 * cost.cores(READ) * cost.marginalShare(READ);
  }

  @Test
  void aLoadThatHasJustJumpedIsNotBookedAtTheCostOfALowOne() {
    serve(3_000, 60);
    serve(50_000, 1);
    assertEquals(0.3, cost.cores(READ.times(50_000)), 0.02);
  }

  @Test
  void aNodeThatWasAlwaysIdleAssumesTheTypicalMarginalCost() {
    serve(3_000, 60);
    assertTrue(cost.cores(READ) > 30e-6);
    assertEquals(8, marginalMicros(), 0.1);
  }

  @Test
  void theMarginalCostIsLearnedFromAChangeOfLoad() {
    serve(50_000, 60);
    serve(3_000, 300);
    assertEquals(4, marginalMicros(), 0.5);
  }

  @Test
  void evaluatingAScriptCostsTheSameAtAnyLoad() {
    serve(3_000, 60);
    assertEquals(1, cost.marginalShare(READ.with(new ExtraWork(0, 0.005, 0))), 0.01);
  }
}
