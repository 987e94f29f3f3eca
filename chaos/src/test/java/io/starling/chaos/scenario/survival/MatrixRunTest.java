package io.starling.chaos.scenario.survival;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.scenario.survival.MatrixRun.Size;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MatrixRunTest {
  @Test
  void takesMoreNodesWhereThreeWouldShowSomethingElse() {
    assertSize(new Size(3, 3), "writing/kill", "moving/bridge", "joining/partition");
    assertSize(new Size(5, 5), "idle/ring", "moving/ring", "failing-over/kill");
  }

  /** Two nodes in each of three zones, with the one that joins. */
  @Test
  void hasACopyInEachZoneAndANodeToReplaceIt() {
    assertSize(new Size(6, 3), "idle/zone-loss", "upgrading/zone-loss");
    assertSize(new Size(5, 3), "moving/zone-loss", "joining/zone-loss", "draining/zone-loss");
  }

  @Test
  void givesEachClusterItsOwnDirectory(@TempDir Path scratch) throws IOException {
    Path chosen = scratch.resolve("chosen");
    Path first = MatrixRun.newDirectoryIn(chosen);
    Path second = MatrixRun.newDirectoryIn(chosen);
    assertNotEquals(first, second);
    assertEquals(chosen, second.getParent());
  }

  private static void assertSize(Size size, String... words) {
    for (String word : words) {
      assertEquals(size, Size.of(Scenario.ofWord(word).getFirst()), word);
    }
  }
}
