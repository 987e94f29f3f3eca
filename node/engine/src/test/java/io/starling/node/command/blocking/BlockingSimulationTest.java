package io.starling.node.command.blocking;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class BlockingSimulationTest {
  @Test
  void waitersAreServedPromptlyInOrderAndLoseNothing() {
    for (long seed = 0; seed < Long.getLong("blocking.seeds", 200); seed++) {
      List<String> history = assertDoesNotThrow(new BlockingSimulation(seed)::run, "seed " + seed);
      assertTrue(history.stream().anyMatch(line -> line.contains("served")), "seed " + seed);
    }
  }

  @Test
  void aSeedRepeats() {
    assertEquals(new BlockingSimulation(7).run(), new BlockingSimulation(7).run());
  }
}
