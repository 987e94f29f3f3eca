package io.starling.chaos.evaluation.scaling;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.evaluation.policies.SimulatePolicyCommand;
import io.starling.node.cli.series.Load;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.jr.ob.JSON;

class ScalingTrialTest {
  private static final int DAY = DemandTrace.DAY_MINUTES;
  private static final Duration LEAD = Duration.ofMinutes(15);
  private static final Provisioning FAST = Provisioning.fastCopies(LEAD);

  @Test
  void aNodeIsPaidFromItsOrderUntilDrainedAndServesAfterTheLead() {
    double[] demand = IntStream.range(0, 60).mapToDouble(m -> m >= 10 && m < 40 ? 4 : 3).toArray();
    ClosedLoop loop = new ClosedLoop(demand, 0, FAST);
    assertEquals(
        new ScalingOutcome((180 + 30 + 5) / 60.0, 16, 1),
        loop.run((minute, ready, ordered) -> (int) demand[minute], 1));
    assertEquals(
        new ScalingOutcome((180 + 2) / 60.0, 30, 1),
        loop.run((minute, ready, ordered) -> minute < 2 ? 4 : 3, 1),
        "a cancelled node never serves");
  }

  @Test
  void kubernetesRuleHasAToleranceAndAStabilisationWindow() {
    Autoscaler hpa = new KubernetesAutoscaler(new double[] {10.9, 13.5, 10.5, 5, 5, 5, 5, 5}, 1);
    assertEquals(10, hpa.wanted(0, 10, 10));
    assertEquals(14, hpa.wanted(1, 10, 10));
    for (int minute = 2; minute < 7; minute++) {
      assertEquals(14, hpa.wanted(minute, 10, 14));
    }
    assertEquals(5, hpa.wanted(7, 10, 14));
  }

  @Test
  void holdsCoarseSamplesAndAveragesFineOnes() {
    Load coarse = new Load("a", 0, 120_000, new double[] {10, 20, Double.NaN});
    Load fine = new Load("b", 60_000, 30_000, new double[] {1, 3});
    assertArrayEquals(
        new double[] {10, 12, 20, 20, 20, 20},
        DemandTrace.total("sum", List.of(coarse, fine)).slice(0, 6));
  }

  @Test
  void onlyTheOracleSeesTheFuture() {
    DemandTrace plain = dailyJob();
    int change = 2 * DAY;
    DemandTrace changed = new DemandTrace("changed", 3 * DAY, m -> m < change ? plain.at(m) : 99);
    Function<DemandTrace, Autoscaler.Family> predictive =
        trace -> new PredictiveRule(trace, 0, 3 * DAY, LEAD, 0.9);
    Function<DemandTrace, Autoscaler.Family> reactive =
        trace -> new ReactiveRule(5, 30, 1).on(trace.slice(0, 3 * DAY));
    Function<DemandTrace, Autoscaler.Family> oracle =
        trace -> new OracleRule(trace.slice(0, 3 * DAY), FAST);
    assertEquals(change, firstDifference(predictive.apply(plain), predictive.apply(changed)));
    assertEquals(change, firstDifference(reactive.apply(plain), reactive.apply(changed)));
    assertEquals(change - 16, firstDifference(oracle.apply(plain), oracle.apply(changed)));
  }

  @Test
  void predictionBeatsBothBaselinesOnADailyJobAtEqualCost() {
    ScalingReport report = new ScalingTrial(dailyJob(), 5, 1, 20, FAST, 0.9).run(1, 2);
    for (ScalingReport.Row row : report.rules()) {
      assertEquals(
          report.row("tuned").atOnePercent().nodeHours(), row.atTunedCost().nodeHours(), 1e-6);
      assertEquals(report.row("hpa").atOnePercent().nodeHours(), row.atHpaCost().nodeHours(), 1e-6);
    }
    assertEquals(0, report.row("oracle").atTunedCost().overloadedMinutes());
    String table = ScalingText.markdown(List.of(report));
    assertTrue(table.contains("-25 %, met") && table.contains("-20 %, met"), table);
  }

  @Test
  void rejectsDaysWithoutLoad() {
    ScalingTrial trial =
        new ScalingTrial(new DemandTrace("idle", 2 * DAY, m -> 0), 1, 1, 20, FAST, 0.9);
    assertThrows(IllegalArgumentException.class, () -> trial.run(1, 1));
  }

  @Test
  void commandPrintsAReport() throws IOException {
    Map<String, Object> json = JSON.std.mapFrom(run(0, "--scaling --lead 10m --json"));
    assertEquals(Map.of("leadMinutes", 10, "drainMinutes", 5), json.get("provisioning"));
    assertEquals(5, ((List<?>) json.get("rules")).size());
  }

  @Test
  void copyingANodesDataLengthensTheLeadAndTheDrain() throws IOException {
    Map<String, Object> json =
        JSON.std.mapFrom(run(0, "--scaling --lead 10m --node-data 4 --fill-rate 10 --json"));
    assertEquals(Map.of("leadMinutes", 17, "drainMinutes", 12), json.get("provisioning"));
    assertTrue(run(2, "--scaling --fill-rate 0").contains("above 0"));
    assertTrue(run(2, "--scaling --node-data 1000").contains("at most 6h"));
  }

  @Test
  void commandRejectsInvalidOptions() {
    assertTrue(run(2, "--lead 10m").contains("--lead requires --scaling"));
    assertTrue(run(2, "--scaling --lead 90s").contains("whole number of minutes"));
    assertTrue(run(2, "--scaling --peak 50").contains("--peak cannot be used"));
    assertTrue(run(2, "--scaling --scaling-confidence 90").contains("got 90"));
  }

  private static String run(int exitCode, String arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    CommandLine command =
        new CommandLine(new SimulatePolicyCommand())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(out)
            .setErr(out);
    assertEquals(
        exitCode,
        command.execute(("--generate jobs --segments 16 " + arguments).split(" ", -1)),
        text::toString);
    return text.toString();
  }

  private static int firstDifference(Autoscaler.Family first, Autoscaler.Family second) {
    Autoscaler one = first.start(0.01, 1);
    Autoscaler other = second.start(0.01, 1);
    return IntStream.range(0, 3 * DAY)
        .filter(m -> one.wanted(m, 3, 3) != other.wanted(m, 3, 3))
        .findFirst()
        .orElseThrow();
  }

  private static DemandTrace dailyJob() {
    SplittableRandom random = new SplittableRandom(1);
    return new DemandTrace(
        "job", 6 * DAY, m -> (m % 720 / 120 == 3 ? 10 : 4) + random.nextDouble());
  }
}
