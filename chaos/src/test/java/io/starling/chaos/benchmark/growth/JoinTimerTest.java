package io.starling.chaos.benchmark.growth;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JoinTimerTest {
  @Test
  void aJoinThatTimesOutGivesNoFigure() {
    JoinTimer.State half = new JoinTimer.State(true, 50, 1, false);
    IOException failure =
        assertThrows(
            IOException.class,
            () ->
                JoinTimer.measure(
                    Duration.ZERO, List.of(), () -> half, 100, Duration.ofMinutes(-1)));
    assertTrue(failure.getMessage().endsWith("with 50 of about 100 entries"), failure.getMessage());
  }
}
