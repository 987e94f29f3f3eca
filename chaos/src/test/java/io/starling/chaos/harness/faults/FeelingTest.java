package io.starling.chaos.harness.faults;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class FeelingTest {
  private final AtomicInteger tasks = new AtomicInteger();
  private final AtomicInteger healings = new AtomicInteger();

  @Test
  void letsAFaultLastUntilItIsFelt() {
    Undo undo = undo(Duration.ofMinutes(1), /* tasksUntilFelt= */ 2);
    assertDoesNotThrow(undo::run);
    assertEquals(2, tasks.get());
    assertEquals(1, healings.get());
  }

  @Test
  void givesNothingToDoToWhoHasFeltItAlready() {
    assertDoesNotThrow(undo(Duration.ofMinutes(1), /* tasksUntilFelt= */ 0)::run);
    assertEquals(0, tasks.get());
  }

  @Test
  void failsAndHealsIfNothingWasFelt() {
    Undo undo = undo(Duration.ZERO, /* tasksUntilFelt= */ 1);
    IOException failed = assertThrows(NoEffectException.class, undo::run);
    assertEquals("node1 had no packets affected: the fault had no effect", failed.getMessage());
    assertEquals(1, healings.get());
  }

  private Undo undo(Duration timeout, int tasksUntilFelt) {
    return new Feeling("node1", time -> tasks.incrementAndGet(), timeout)
        .until(
            () -> tasks.get() >= tasksUntilFelt,
            () -> assertEquals(1, healings.incrementAndGet(), "it is healed once"),
            "had no packets affected");
  }
}
