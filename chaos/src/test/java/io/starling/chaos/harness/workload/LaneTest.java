package io.starling.chaos.harness.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.Outcome;
import org.junit.jupiter.api.Test;

final class LaneTest {
  private static final Operation WRITE =
      new Operation(0, 1, 2, new Call.Write("key", "value"), Outcome.APPLIED);

  private final Lane lane = new Lane(new KeyFamily("a", "a", 1, 0), /* operationsMax= */ 2);

  @Test
  void keepsNoGenerationThatIsOverThoughNoCallsOverlap() {
    int over = 0;
    for (int call = 0; call < 100; call++) {
      over += lane.leave(lane.enter(), WRITE) ? 1 : 0;
    }
    assertEquals(50, over);
    assertEquals(1, lane.unfinished().size());
  }

  @Test
  void aGenerationIsOverWithTheLastCallThatWasUnderWay() {
    Generation slow = lane.enter();
    assertFalse(lane.leave(lane.enter(), WRITE));
    assertFalse(lane.leave(lane.enter(), WRITE));
    assertEquals(1, lane.enter().keys().generation());
    assertTrue(lane.leave(slow, WRITE));
  }
}
