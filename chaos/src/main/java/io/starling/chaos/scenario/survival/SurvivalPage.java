package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.workload.LoadSecond;
import io.starling.chaos.scenario.survival.SurvivalReport.ErrorCount;
import io.starling.node.chart.HtmlPage;
import io.starling.node.chart.Picture;
import io.starling.node.chart.Picture.Line;
import io.starling.node.chart.Picture.Panel;
import io.starling.node.chart.Picture.Point;
import io.starling.node.chart.Picture.Scale;
import io.starling.node.chart.Picture.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** A {@link SurvivalReport} as a page: the verdict, then what it rests on. */
final class SurvivalPage {
  private static final double MILLIS_PER_SECOND = 1_000;

  private SurvivalPage() {}

  static String of(SurvivalReport report, Origin origin) {
    List<Check> broken = report.checks().stream().filter(check -> !check.held()).toList();
    HtmlPage page =
        new HtmlPage(report.held() ? "It held" : "It did not hold")
            .verdict(
                report.held(),
                "%d of %d checks passed after %d faults."
                    .formatted(
                        report.checks().size() - broken.size(),
                        report.checks().size(),
                        report.faults()));
    broken.forEach(check -> page.verdict(false, "Not so: " + check.what() + ". " + check.found()));
    page.text(origin.text())
        .text(SurvivalText.setting(report))
        .picture(picture(report))
        .heading("Outage per fault")
        .text(
            "Faults are numbered as in the chart. Times are in milliseconds; recovery time includes" + " the duration of the fault.")
        .table(
            List.of(
                "",
                "second",
                "state/fault",
                "node",
                "write outage",
                "longest slot outage",
                "recovery time"),
            outages(report))
        .heading("Outage distribution")
        .table(
            List.of(
                "state/fault",
                "times",
                "of primaries",
                "milliseconds",
                "median",
                "p90",
                "p99",
                "longest"),
            SurvivalText.outageRows(report))
        .heading("Checks")
        .table(
            List.of("what must be so", "what was seen", ""),
            report.checks().stream()
                .map(check -> List.of(check.what(), check.found(), check.mark()))
                .toList())
        .heading("Client errors")
        .table(List.of("error", "the call was", "times"), errors(report));
    report.examples().forEach(page::verbatim);
    return page.heading("Command to reproduce").verbatim(origin.command()).text();
  }

  private static List<List<String>> errors(SurvivalReport report) {
    List<List<String>> rows = new ArrayList<>();
    for (ErrorCount error : report.errors()) {
      rows.add(List.of(error.code(), error.outcome(), "%,d".formatted(error.count())));
    }
    return rows;
  }

  private static List<List<String>> outages(SurvivalReport report) {
    List<List<String>> rows = new ArrayList<>();
    for (Outage outage : report.outages()) {
      rows.add(
          List.of(
              Integer.toString(rows.size() + 1),
              "%.0f".formatted(outage.second()),
              outage.scenario(),
              Integer.toString(outage.victim()),
              "%,d".formatted(outage.millis()),
              "%,d".formatted(outage.laneMillis()),
              "%,d".formatted(outage.recoveryMillis())));
    }
    return rows;
  }

  private static Picture picture(SurvivalReport report) {
    Panel calls =
        new Panel(
            "requests per second",
            Scale.LINEAR,
            List.of(
                line(report, "answered", "#27ae60", LoadSecond::answered),
                line(report, "failed", "#c0392b", LoadSecond::failed)));
    Panel latency =
        new Panel(
            "latency, ms",
            Scale.LOGARITHMIC,
            List.of(
                line(report, "p99", "#e67e22", LoadSecond::p99Millis),
                line(report, "p50", "#2980b9", LoadSecond::medianMillis)));
    return new Picture("Client load (faults are shaded)", "seconds", List.of(calls, latency), spans(report));
  }

  private static Line line(
      SurvivalReport report, String name, String colour, ToDoubleFunction<LoadSecond> value) {
    return new Line(
        name,
        colour,
        report.load().stream()
            .map(second -> new Point(second.second(), value.applyAsDouble(second)))
            .toList());
  }

  /** What lies between two faults has no name. */
  private static List<Span> spans(SurvivalReport report) {
    List<Span> spans = new ArrayList<>();
    double last = 0;
    for (Outage outage : report.outages()) {
      double end = outage.second() + outage.recoveryMillis() / MILLIS_PER_SECOND;
      spans.add(new Span("", last, outage.second()));
      spans.add(new Span(Integer.toString(spans.size() / 2 + 1), outage.second(), end));
      last = end;
    }
    return spans;
  }
}
