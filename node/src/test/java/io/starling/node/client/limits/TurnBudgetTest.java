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
      budget.spend();
    }
  }

  private void await(String name, int requests) {
    budget.await(
        () -> {
          wentOn.add(name);
          spend(requests);
        });
  }

  @Test
  void isSpentByItsLastRequest() {
    spend(TurnBudget.REQUESTS_MAX - 1);
    assertFalse(budget.isSpent());
    spend(1);
    assertTrue(budget.isSpent());
    assertEquals(1, turns.size());
  }

  @Test
  void isNeverSpentInShortTurns() {
    for (int turn = 0; turn < 10; turn++) {
      spend(TurnBudget.REQUESTS_MAX / 2 - 1);
      assertFalse(budget.isSpent());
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
    budget.await(
        () -> {
          throw new IllegalStateException();
        });
    await("next", 1);
    assertThrows(IllegalStateException.class, turns.remove()::run);
    turns.remove().run();
    assertEquals(List.of("next"), wentOn);
  }
}
