package io.starling.node.client.limits;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.transaction.RequestMemory;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
  private static final long MANY = 10 << 20;

  private final MemoryBudget budget = new MemoryBudget(8 * MANY, new RequestMemory(MANY));

  @Test
  void refusesWhoTakesMoreWhenAllIsTaken() {
    MemoryBudget.Share first = budget.new Share();
    MemoryBudget.Share second = budget.new Share();
    assertTrue(first.hold(MANY));
    assertTrue(second.hold(MANY));
    assertFalse(second.hold(MANY + 1));
    assertTrue(first.hold(MANY), "it takes no more than before");
    assertTrue(first.hold(MANY - 1));
    assertTrue(second.hold(MANY + 1));
  }

  @Test
  void countsNothingOfWhoIsGone() {
    MemoryBudget.Share gone = budget.new Share();
    assertTrue(gone.hold(MANY));
    gone.end();
    assertTrue(gone.hold(MANY));
    assertTrue(budget.new Share().hold(2 * MANY));
  }

  @Test
  void countsNoneThatHoldsLittle() {
    assertTrue(budget.new Share().hold(2 * MANY));
    assertTrue(budget.new Share().hold(1 << 20));
    assertFalse(budget.new Share().hold((1 << 20) + 1));
  }
}
