package io.starling.chaos.scenario.scaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.harness.traffic.LoadScore;
import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.node.cli.series.Load;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ReplayTest {
  private static final SpareWatch.State FILLING = new SpareWatch.State(100, 192, 0, 64, "");
  private static final SpareWatch.State FILLED = new SpareWatch.State(180, 192, 32, 64, "");

  private static final ReplaySettings SETTINGS = new ReplaySettings(36, 500_000, 1.5, 45);

  private final ReplayScore score = new ReplayScore();

  private static ReplayTrace trace(int minutes) {
    double[] samples =
        IntStream.range(0, minutes).mapToDouble(m -> m == 2000 ? 50 : m > 1850 ? 20 : 10).toArray();
    return new ReplayTrace(new Load("", 0, 60_000, samples), 60, 1000);
  }

  @Test
  void scalesTheHighestSampleToThePeakRate() {
    ReplayTrace trace = trace(3000);
    assertEquals(200, trace.rate(0));
    assertEquals(1000, trace.rate(trace.peakSecond()));
    assertThrows(IllegalArgumentException.class, () -> trace(1440));
  }

  @Test
  void theHistoryRevealsNothingOfTheReplayedHours() {
    List<String> rows =
        trace(3000).history(Instant.parse("2030-01-01T12:00:00Z"), -10).lines().skip(1).toList();
    assertEquals("2030-01-01T11:59:45Z,200", rows.getLast());
    assertTrue(rows.stream().allMatch(row -> row.endsWith(",200")));
  }

  @Test
  void aFilledNodeHasBothCopiesAndRoles() {
    assertFalse(new SpareWatch.State(192, 192, 31, 64, "").isFilled());
    assertFalse(new SpareWatch.State(172, 192, 64, 64, "").isFilled());
  }

  private static ReplayReport report(int peakSecond, ReplayReport.Row row) {
    return new ReplayReport(9, peakSecond, 1_000, SETTINGS, List.of(row));
  }

  private boolean passes(ReplayPolicy policy, int peakSecond, long lost) {
    return report(peakSecond, score.row(policy, new LoadScore(), 5, lost)).held();
  }

  private static ReplayReport.Row staticRow(long failed, int clientLagMillis) {
    SecondReport second = new SecondReport(0, 50, failed, 1, 900, clientLagMillis, List.of(99));
    return new ReplayReport.Row(
        "static", 2, 2, 1, 900, 100, failed, null, null, 5, 0, List.of(second, second));
  }

  @Test
  void passesOnlyWithATimelyFillAndNoLoss() {
    score.add(List.of(50, 50, 90, 100), FILLING);
    assertFalse(passes(ReplayPolicy.PREDICTIVE, 3, 0));
    score.add(List.of(50, 50, 50, 91), FILLED);
    assertEquals(1, score.row(ReplayPolicy.REACTIVE, new LoadScore(), 5, 0).overloadedSeconds());
    assertTrue(passes(ReplayPolicy.PREDICTIVE, 3, 0));
    assertFalse(passes(ReplayPolicy.PREDICTIVE, 2, 0));
    assertFalse(passes(ReplayPolicy.REACTIVE, 3, 1));
  }

  @Test
  void theStaticClusterMustFailRequestsThatTheClientHadInTime() {
    assertTrue(report(3, staticRow(1, 0)).held());
    assertFalse(report(3, staticRow(0, 0)).held());
    assertFalse(report(3, staticRow(1, 500)).held());
  }

  @Test
  void resumesOnlyAReportWithTheSameSettings(@TempDir Path directory) throws IOException {
    ReplayReport earlier = report(3, staticRow(1, 0));
    Path json = Files.writeString(directory.resolve("static.json"), Json.pretty(earlier));
    Path trace = Files.writeString(directory.resolve("trace.csv"), "load\n" + "5\n".repeat(1_500));
    StringWriter out = new StringWriter();
    CommandLine command =
        new CommandLine(new ReplayCommand())
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(new StringWriter()));
    String resume = "--resume=" + json;
    assertEquals(0, command.execute(trace.toString(), resume, "--policy=static", "--json"));
    assertEquals(earlier, Json.read(ReplayReport.class, out.toString()));
    for (String other : List.of("--speed=72", "--peak-rate=999")) {
      assertEquals(2, command.execute(trace.toString(), resume, "--policy=static", other), other);
    }
  }
}
