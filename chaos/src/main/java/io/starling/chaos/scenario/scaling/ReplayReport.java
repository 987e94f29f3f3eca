package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.arena.Verdict;
import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.chaos.harness.traffic.Timeline;
import io.starling.node.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code chaos replay}. Times are seconds from the start of the measurement.
 *
 * @param peakRate requests per second
 */
public record ReplayReport(
    int seconds, int peakSecond, int peakRate, ReplaySettings settings, List<Row> policies)
    implements Verdict {
  /**
   * One cluster.
   *
   * @param orderedSecond null if no node was ordered
   * @param filledSecond null if no node was filled
   * @param lostKeys were seen without an acknowledged write, or with a value never written
   */
  public record Row(
      String policy,
      int overloadedSeconds,
      int slowSeconds,
      double p50Millis,
      double p99Millis,
      long answered,
      long failed,
      @Nullable Integer orderedSecond,
      @Nullable Integer filledSecond,
      long acknowledgedWrites,
      long lostKeys,
      List<SecondReport> timeline) {}

  public ReplayReport {
    policies = List.copyOf(policies);
  }

  boolean has(ReplayPolicy policy) {
    return policies.stream().anyMatch(row -> row.policy().equals(policy.toString()));
  }

  ReplayReport with(Row row) {
    List<Row> all = new ArrayList<>(policies);
    all.add(row);
    return new ReplayReport(seconds, peakSecond, peakRate, settings, all);
  }

  @Override
  public boolean held() {
    return failures().isEmpty();
  }

  private List<String> failures() {
    List<String> failures = new ArrayList<>();
    for (Row row : policies) {
      if (row.lostKeys() > 0) {
        failures.add(row.policy() + ": acknowledged writes were lost");
      }
      if (row.acknowledgedWrites() == 0) {
        failures.add(row.policy() + ": no write was acknowledged");
      }
      if (row.policy().equals(ReplayPolicy.STATIC.toString()) && row.failed() == 0) {
        failures.add("static: the cluster failed no request; raise --peak-rate");
      }
      if (!new Timeline(row.timeline()).clientKeptUp()) {
        failures.add(row.policy() + ": the client lacked CPU time; lower --cores");
      }
      if (row.policy().equals(ReplayPolicy.PREDICTIVE.toString())
          && (row.filledSecond() == null || row.filledSecond() >= peakSecond)) {
        failures.add("predictive: no node was filled before the peak");
      }
    }
    return failures;
  }

  @Override
  public String text() {
    TextTable table =
        new TextTable(
            "<policy",
            ">overloaded s",
            ">slow s",
            ">p50 ms",
            ">p99 ms",
            ">answered",
            ">failed",
            ">ordered at",
            ">filled at",
            ">writes",
            ">lost");
    for (Row row : policies) {
      table.row(
          row.policy(),
          count(row.overloadedSeconds()),
          count(row.slowSeconds()),
          "%.1f".formatted(row.p50Millis()),
          "%.1f".formatted(row.p99Millis()),
          count(row.answered()),
          count(row.failed()),
          time(row.orderedSecond()),
          time(row.filledSecond()),
          count(row.acknowledgedWrites()),
          count(row.lostKeys()));
    }
    List<String> lines = new ArrayList<>();
    lines.add(table.toString());
    lines.add(
        "%d s with a peak of %,d requests/s at %d s. Overloaded: a serving node used over %d %% of its quota. Slow: p99 over %d ms."
            .formatted(
                seconds,
                peakRate,
                peakSecond,
                ReplayScore.OVERLOADED_PERCENT,
                SecondReport.SLOW_MILLIS));
    lines.addAll(failures());
    lines.add(result());
    return String.join("\n", lines);
  }

  private static String count(long number) {
    return "%,d".formatted(number);
  }

  private static String time(@Nullable Integer second) {
    return second == null ? "-" : second + " s";
  }
}
