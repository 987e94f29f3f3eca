package io.starling.chaos.benchmark.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.benchmark.stage.Stage;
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
  void aFailingPartKeepsTheFiguresOfOtherParts() throws Exception {
    PartRunner runner = runner(null);
    run(runner, "one-node", stage -> "earlier figures");
    run(
        runner,
        "replication",
        stage -> {
          throw new IOException("node2 died");
        });
    run(runner, "footprint", stage -> "later figures");

    assertEquals(1, runner.exitCode());
    assertContains(progress.toString(), "replication failed: node2 died");
    assertContains(out.toString(), "earlier figures", "later figures");
  }

  @Test
  void repeatingOnePartKeepsTheOtherTablesOfThePage() throws Exception {
    Path page =
        Files.writeString(
            directory.resolve("page.md"),
            """
            <!-- scale-table: begin -->
            kept figures
            <!-- scale-table: end -->
            <!-- failover-table: begin -->
            old figures
            <!-- failover-table: end -->
            """);
    PartRunner runner = runner(page);
    run(runner, "failover", stage -> "new figures");
    run(runner, "moves", stage -> "a table without markers");

    assertEquals(0, runner.exitCode());
    assertContains(Files.readString(page), "kept figures", "new figures");
    assertFalse(Files.readString(page).contains("old figures"));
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
