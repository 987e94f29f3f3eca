package io.starling.node.cleanup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CleanupBudgetTest {
  @Test
  void segmentsThatCouldEachUseItAllTakeTurns() {
    CleanupBudget budget = new CleanupBudget();
    List<Integer> served = new ArrayList<>();
    for (long tick = 1; tick <= 5; tick++) {
      for (int segment = 0; segment < 3; segment++) {
        while (budget.admits(segment, tick)) {
          budget.spend(CleanupBudget.PER_TICK);
          served.add(segment);
        }
      }
    }
    assertEquals(List.of(0, 1, 2, 0, 1), served);
  }
}
