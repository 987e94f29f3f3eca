package io.starling.node.client.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TurnBudgetTest {
  private final ArrayDeque<Runnable> turns = new ArrayDeque<>();
  private final TurnBudget budget = new TurnBudget(turns::add);
  private final List<String> wentOn = new ArrayList<>();

  private void spend(int requests) {
    for (int i = 0; i < requests; i++) {
      assertTrue(budget.spend(0, /* moreFollows= */ false));
    }
  }

  private boolean beginsPipeline() {
    return budget.spend(0, /* moreFollows= */ true);
  }

  private void await(String name, int requests) {
    budget.await(() -> {
      wentOn.add(name);
      spend(requests);
    });
  }

  @Test
  void isSpentByItsLastRequest() {
    spend(TurnBudget.REQUESTS_MAX - 1);
    assertTrue(beginsPipeline());
    assertFalse(beginsPipeline());
    assertEquals(1, turns.size());
  }

  @Test
  void interruptsAPipelineThatHasBegunOnlyAfterARun() {
    spend(TurnBudget.REQUESTS_MAX);
    for (int before = 1; before < TurnBudget.REQUESTS_IN_A_ROW; before++) {
      assertTrue(budget.spend(before, /* moreFollows= */ true));
    }
    assertFalse(budget.spend(TurnBudget.REQUESTS_IN_A_ROW, /* moreFollows= */ true));
  }

  @Test
  void isNeverSpentInShortTurns() {
    for (int turn = 0; turn < 10; turn++) {
      spend(TurnBudget.REQUESTS_MAX / 2 - 1);
      assertTrue(beginsPipeline());
      while (!turns.isEmpty()) {
        turns.remove().run();
      }
    }
  }

  @Test
  void letsThoseWhoWaitGoOnInOrderAsFarAsOneTurnReaches() {
    spend(TurnBudget.REQUESTS_MAX);
    await("first", 1);
    await("second", TurnBudget.REQUESTS_MAX);
    await("third", 1);
    turns.remove().run();
    assertEquals(List.of("first", "second"), wentOn);
    turns.remove().run();
    assertEquals(List.of("first", "second", "third"), wentOn);
    assertEquals(0, turns.size());
  }

  @Test
  void forgetsNobodyBehindOneThatRunsIntoABug() {
    spend(TurnBudget.REQUESTS_MAX);
    budget.await(() -> {
      throw new IllegalStateException();
    });
    await("next", 1);
    assertThrows(IllegalStateException.class, turns.remove()::run);
    turns.remove().run();
    assertEquals(List.of("next"), wentOn);
  }

  @Test
  void costlyChecksInterruptAPipelineAtOnce() {
    budget.work().accept(49_999);
    assertTrue(budget.spend(1, /* moreFollows= */ true));
    budget.work().accept(1);
    assertFalse(budget.spend(2, /* moreFollows= */ true));
    turns.remove().run();
    assertTrue(beginsPipeline());
  }
}
