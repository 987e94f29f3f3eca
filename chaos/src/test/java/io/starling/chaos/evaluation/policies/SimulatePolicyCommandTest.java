package io.starling.chaos.evaluation.policies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("long")
class SimulatePolicyCommandTest {
  private static final int DAYS = 3;

  @TempDir private Path folder;

  private record Said(int code, String out, String err) {}

  @Test
  void playsARecordedLoadWithKeysAndDrawsIt() throws IOException {
    Path plot = folder.resolve("plot.svg");
    Said said =
        run(
            "--trace", pages(DAYS).toString(),
            "--column", "requests",
            "--key", "page",
            "--segments", "16",
            "--nodes", "5",
            "--policy", "static,reactive",
            "--svg", plot.toString());
    assertEquals(0, said.code(), said.err());
    assertTrue(said.out().contains("static"), said.out());
    assertTrue(said.out().contains("reactive"), said.out());
    assertTrue(Files.readString(plot).startsWith("<svg"));
  }

  @Test
  void ofSeveralSeedsEachHasItsLineAndThenComesTheMedian() throws IOException {
    Said said =
        run(
            "--trace", pages(DAYS).toString(),
            "--column", "requests",
            "--segments", "16",
            "--nodes", "5",
            "--policy", "static,reactive",
            "--seed", "7",
            "--seeds", "3");
    assertEquals(0, said.code(), said.err());
    List<String> first = said.out().lines().map(line -> line.split(" ", 2)[0]).toList();
    assertTrue(first.containsAll(List.of("7", "8", "9", "median", "sum")), said.out());
  }

  @Test
  void aDayToLearnFromIsMissing() throws IOException {
    Said said = run("--trace", pages(1).toString(), "--column", "requests", "--key", "page");
    assertEquals(1, said.code());
    assertTrue(said.err().contains("the trace covers 1 day(s)"), said.err());
  }

  @Test
  void aWrongCommandLineIsSaidToBeOne() {
    assertEquals(2, run().code());
    assertEquals(2, run("--generate", "rhythm", "--copy-bandwidth", "0").code());
    assertEquals(2, run("--generate", "rhythm", "--trace", "load.csv").code());
    assertEquals(2, run("--generate", "rhythm", "--policy", "lucky").code());
    assertEquals(2, run("--generate", "rhythm", "--nodes", "2").code());
  }

  private Path pages(int days) throws IOException {
    StringBuilder text = new StringBuilder("hour,page,requests\n");
    for (int hour = 0; hour < 24 * days; hour++) {
      for (int page = 0; page < 50; page++) {
        text.append(hour).append(",page").append(page).append(',').append(100 + hour % 24);
        text.append('\n');
      }
    }
    return Files.writeString(folder.resolve("pages.csv"), text);
  }

  private static Said run(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        new CommandLine(new SimulatePolicyCommand())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(arguments);
    return new Said(code, out.toString(), err.toString());
  }
}
