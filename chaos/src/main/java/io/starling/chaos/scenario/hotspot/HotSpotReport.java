package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.arena.Verdict;
import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.chaos.harness.traffic.Timeline;
import io.starling.node.text.TextTable;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of {@code chaos hot-spot}.
 *
 * @param invalid why the run says nothing about balancing; empty if it is valid
 */
public record HotSpotReport(List<String> invalid, List<ClusterReport> clusters) implements Verdict {
  public HotSpotReport {
    invalid = List.copyOf(invalid);
    clusters = List.copyOf(clusters);
  }

  static HotSpotReport of(List<ClusterReport> clusters) {
    return new HotSpotReport(
        clusters.stream().flatMap(cluster -> cluster.invalidities().stream()).toList(), clusters);
  }

  @Override
  public boolean held() {
    return invalid.isEmpty() && clusters.stream().allMatch(each -> each.failures().isEmpty());
  }

  /** A lost write fails the run even if its load was wrong. */
  @Override
  public String result() {
    boolean lost = clusters.stream().anyMatch(each -> each.lostKeys() > 0);
    return invalid.isEmpty() || lost ? Verdict.super.result() : "INVALID";
  }

  private List<PhaseReport> phases() {
    return clusters.stream().flatMap(cluster -> cluster.all().stream()).toList();
  }

  @Override
  public String text() {
    List<String> lines = new ArrayList<>();
    lines.add(table());
    lines.add(
        "Slow: p99 over %d ms. Relief: the start of %d seconds in a row that are not slow."
            .formatted(SecondReport.SLOW_MILLIS, Timeline.RELIEF_SECONDS));
    clusters.forEach(cluster -> lines.add(describe(cluster)));
    clusters.forEach(cluster -> lines.addAll(cluster.comparisons()));
    lines.addAll(invalid);
    clusters.forEach(cluster -> lines.addAll(cluster.failures()));
    lines.add(result());
    return String.join("\n", lines);
  }

  private String table() {
    TextTable table =
        new TextTable(
            "<phase",
            ">s",
            ">slow s",
            ">relief",
            ">p50 ms",
            ">p99 ms",
            ">answered",
            ">failed",
            ">roles",
            ">copies",
            ">MB",
            ">lead s",
            ">slow in lead",
            ">failed in lead");
    for (PhaseReport phase : phases()) {
      table.row(
          phase.phase(),
          count(phase.seconds()),
          count(phase.slowSeconds()),
          phase.reliefSeconds() == null ? "none" : phase.reliefSeconds() + " s",
          "%.1f".formatted(phase.p50Millis()),
          "%.1f".formatted(phase.p99Millis()),
          count(phase.answered()),
          count(phase.failed()),
          count(phase.moved().roles()),
          count(phase.moved().copies()),
          count(Math.round(phase.moved().bytes() / 1e6)),
          count(phase.lead().seconds()),
          count(phase.lead().slowSeconds()),
          count(phase.lead().failed()));
    }
    return table.toString();
  }

  private String describe(ClusterReport cluster) {
    HotSpotRates rates = cluster.rates();
    return ("%d nodes of %.2f cores: %,d requests/s, and %,d more on %d segments whose nodes can serve"
            + " %,d; %d %% writes. %,d writes acknowledged, %,d keys lost.")
        .formatted(
            cluster.nodes(),
            cluster.quotaCores(),
            rates.base(),
            rates.hot(),
            cluster.hotSegments(),
            rates.capacity(),
            rates.writePercent(),
            cluster.acknowledgedWrites(),
            cluster.lostKeys());
  }

  /** The timelines of all phases. */
  String csv() {
    StringBuilder csv = new StringBuilder("phase,second,answered,failed,p50_ms,p99_ms\n");
    for (PhaseReport phase : phases()) {
      for (SecondReport second : phase.timeline()) {
        csv.append(
            "%s,%s,%s,%s,%s,%s\n"
                .formatted(
                    phase.phase(),
                    second.second(),
                    second.answered(),
                    second.failed(),
                    second.p50Millis(),
                    second.p99Millis()));
      }
    }
    return csv.toString();
  }

  private static String count(long number) {
    return "%,d".formatted(number);
  }
}
