package io.starling.node.cli.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.Screen;
import org.junit.jupiter.api.Test;

class PlanCommandTest {
  private final Screen screen = new Screen();

  @Test
  void aPlanFileThatIsNotThereIsNamedBeforeAnyNodeIsAsked() {
    assertEquals(1, screen.run(new PlanCommand(), "--validate", "no-such-plan.json"));
    assertTrue(
        screen.err.toString().startsWith("could not read no-such-plan.json: no such file"),
        screen::toString);
  }

  @Test
  void seedsAreOfUseOnlyWhenAPlanIsTried() {
    assertEquals(2, screen.run(new PlanCommand(), "--seeds", "7"), screen::toString);
    assertTrue(screen.err.toString().contains("--validate"), screen::toString);
    assertEquals(2, screen.run(new PlanCommand(), "--validate", "--seeds", "0"), screen::toString);
  }
}
