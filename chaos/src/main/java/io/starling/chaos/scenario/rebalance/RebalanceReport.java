package io.starling.chaos.scenario.rebalance;

import io.starling.chaos.harness.arena.Verdict;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.chaos.harness.traffic.Timeline;
import io.starling.node.text.TextTable;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of {@code chaos rebalance}.
 *
 * @param invalid why the run says nothing about moves; empty if it is valid
 * @param stages the control first
 */
public record RebalanceReport(
    List<String> invalid, RebalanceSettings settings, Load load, List<StageReport> stages)
    implements Verdict {
  /** A control may have this many by noise. */
  private static final int SLOW_SECONDS_MAX = 1;

  /**
   * @param capacity the requests per second that three flooded nodes served
   * @param perSecond the requests that were sent in all stages
   * @param lostKeys were seen without an acknowledged write, or with a value never written
   */
  public record Load(int capacity, int perSecond, long acknowledgedWrites, int lostKeys) {}

  public RebalanceReport {
    invalid = List.copyOf(invalid);
    stages = List.copyOf(stages);
  }

  static RebalanceReport of(RebalanceSettings settings, Load load, List<StageReport> stages) {
    List<String> invalid = new ArrayList<>();
    if (!isFast(stages.getFirst())) {
      invalid.add("control: the load was slow, or failed, without any event; lower --share");
    }
    for (StageReport stage : stages) {
      if (!new Timeline(stage.timeline()).clientKeptUp()) {
        invalid.add(stage.stage() + ": the client lacked CPU time; lower --cores");
      }
    }
    return new RebalanceReport(invalid, settings, load, stages);
  }

  static boolean isFast(StageReport control) {
    return control.failed() == 0 && control.slowSeconds() <= SLOW_SECONDS_MAX;
  }

  private List<String> failures() {
    List<String> failures = new ArrayList<>();
    if (load.lostKeys() > 0) {
      failures.add("acknowledged writes were lost");
    }
    for (StageReport stage : stages.subList(1, stages.size())) {
      if (!stage.ended()) {
        failures.add("%s: did not end within %d s".formatted(stage.stage(), stage.seconds()));
      }
      if (stage.failed() > 0 && !stage.stage().equals(StageReport.DEATH)) {
        failures.add("%s: %,d requests failed".formatted(stage.stage(), stage.failed()));
      }
    }
    return failures;
  }

  @Override
  public boolean held() {
    return invalid.isEmpty() && failures().isEmpty();
  }

  /** A lost write fails the run even if its load was wrong. */
  @Override
  public String result() {
    return invalid.isEmpty() || load.lostKeys() > 0 ? Verdict.super.result() : "INVALID";
  }

  @Override
  public String text() {
    List<String> lines = new ArrayList<>();
    lines.add(table());
    lines.add(
        "Slow: p99 over %d ms. The figures of an event include the %d s after its end."
            .formatted(SecondReport.SLOW_MILLIS, settings.afterSeconds()));
    lines.add(
        ("Nodes of %.2f cores, %d segments of %d MB, %s clients: %,d requests/s, of %,d that three"
                + " nodes can serve. %,d writes acknowledged, %,d keys lost.")
            .formatted(
                settings.quotaCores(),
                settings.segments(),
                settings.segmentMegabytes(),
                settings.port() == ClientPort.CLUSTER ? "cluster" : "plain",
                load.perSecond(),
                load.capacity(),
                load.acknowledgedWrites(),
                load.lostKeys()));
    lines.addAll(invalid);
    lines.addAll(failures());
    lines.add(result());
    return String.join("\n", lines);
  }

  private String table() {
    TextTable table =
        new TextTable(
            "<stage",
            ">s",
            ">slow s",
            ">p50 ms",
            ">p99 ms",
            ">answered",
            ">failed",
            ">roles",
            ">copies",
            ">MB");
    for (StageReport stage : stages) {
      table.row(
          stage.stage(),
          (stage.ended() ? "" : "over ") + count(stage.seconds()),
          count(stage.slowSeconds()),
          "%.1f".formatted(stage.p50Millis()),
          "%.1f".formatted(stage.p99Millis()),
          count(stage.answered()),
          count(stage.failed()),
          count(stage.roles()),
          count(stage.copies()),
          count(Math.round(stage.bytes() / 1e6)));
    }
    return table.toString();
  }

  private static String count(long number) {
    return "%,d".formatted(number);
  }
}
