package io.starling.chaos.scenario.survival;

import static io.starling.chaos.scenario.survival.SurvivalText.RECOVERY;
import static io.starling.chaos.scenario.survival.SurvivalText.SLOT;
import static io.starling.chaos.scenario.survival.SurvivalText.WRITES;

import io.starling.chaos.harness.workload.LoadSecond;
import io.starling.chaos.report.Table;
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
        new HtmlPage("Fault test " + report.result())
            .verdict(
                report.held(),
                "%d of %d checks passed after %d faults."
                    .formatted(
                        report.checks().size() - broken.size(),
                        report.checks().size(),
                        report.faults()));
    broken.forEach(
        check -> page.verdict(false, "Failed check: " + check.what() + ". " + check.found()));
    page.text(origin.text())
        .text(SurvivalText.setting(report))
        .picture(picture(report))
        .heading("Outage per fault")
        .text(
            "Faults are numbered as in the chart. Times are in milliseconds; recovery time includes"
                + " the duration of the fault.");
    outages(report).addTo(page);
    SurvivalText.outages(report).addTo(page.heading("Outage distribution"));
    SurvivalText.checks(report).addTo(page.heading("Checks"));
    SurvivalText.errors(report).addTo(page.heading("Client errors"));
    report.examples().forEach(page::verbatim);
    return page.heading("Command to reproduce").verbatim(origin.command()).text();
  }

  private static Table outages(SurvivalReport report) {
    Table table = new Table("<fault", ">second", ">node", ">" + WRITES, ">" + SLOT, ">" + RECOVERY);
    int number = 0;
    for (Outage each : report.outages()) {
      number++;
      table.row(
          number + ". " + each.scenario(),
          Math.round(each.second()),
          each.victim(),
          each.millis(),
          each.laneMillis(),
          each.recoveryMillis());
    }
    return table;
  }

  private static Picture picture(SurvivalReport report) {
    Panel calls =
        new Panel(
            "requests per second",
            Scale.LINEAR,
            List.of(
                line(report, "succeeded", "#27ae60", LoadSecond::answered),
                line(report, "failed", "#c0392b", LoadSecond::failed)));
    Panel latency =
        new Panel(
            "latency, ms",
            Scale.LOGARITHMIC,
            List.of(
                line(report, "p99", "#e67e22", LoadSecond::p99Millis),
                line(report, "p50", "#2980b9", LoadSecond::medianMillis)));
    return new Picture(
        "Client load (faults are shaded)", "seconds", List.of(calls, latency), spans(report));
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
