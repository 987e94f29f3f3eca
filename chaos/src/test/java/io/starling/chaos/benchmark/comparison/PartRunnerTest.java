package io.starling.chaos.benchmark.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.benchmark.targets.SpeedTarget;
import io.starling.chaos.harness.process.StarlingNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PartRunnerTest {
  @TempDir Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter progress = new StringWriter();

  @Test
  void aFailingPartKeepsItsEarlierFiguresAndThoseOfOtherParts() throws Exception {
    PartRunner runner = runner(null);
    run(
        runner,
        "replication",
        stage -> {
          runner.targets().put(SpeedTarget.REPLICATED_SET, 0.79, "");
          runner.targets().put(SpeedTarget.FIRST_ROUND, 0.6, "");
          throw new IOException("node2 died");
        });
    run(runner, "footprint", stage -> "later figures");

    assertEquals(1, runner.finish());
    assertContains(progress.toString(), "replication failed: node2 died");
    assertContains(
        out.toString(),
        "later figures",
        "| 0.79 | at least 0.8 | no |",
        "| 0.60 | at least 0.6 | yes |",
        "| failed | at most 1.5 % of a core | no |",
        "| not measured | at least 1.1 |");
  }

  @Test
  void repeatingOnePartKeepsTheOtherRowsOfThePage() throws Exception {
    Path page =
        Files.writeString(
            directory.resolve("page.md"),
            "<!-- targets-table: begin -->\n<!-- targets-table: end -->\n");
    PartRunner first = runner(page);
    first.targets().put(SpeedTarget.LARGE_JOIN, 2, "kept");
    first.targets().put(SpeedTarget.FAILOVER, 0.4, "old");
    assertEquals(0, first.finish());

    PartRunner second = runner(page);
    second.targets().put(SpeedTarget.FAILOVER, 0.6, "new");
    run(second, "moves", stage -> "a table without markers");

    assertEquals(0, second.finish());
    assertContains(
        Files.readString(page),
        "| 2.00 | at least 1.5 | yes | kept |",
        "| 0.60 | at most 0.5 s | no | new |");
    assertContains(progress.toString(), "no markers for moves-table");
  }

  private PartRunner runner(Path page) {
    return new PartRunner(new PrintWriter(out), new PrintWriter(progress), page);
  }

  private void run(PartRunner runner, String name, Part part) throws Exception {
    var program = new StarlingNode.Program(Path.of("java"), List.of(), List.of(), null);
    runner.run(name, part, new Stage(Files.createDirectory(directory.resolve(name)), program), "");
  }

  private static void assertContains(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), part + " is not in " + text);
    }
  }
}
