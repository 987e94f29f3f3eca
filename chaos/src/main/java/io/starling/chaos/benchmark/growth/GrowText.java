package io.starling.chaos.benchmark.growth;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.benchmark.growth.GrowReport.ErrorCount;
import io.starling.chaos.benchmark.growth.GrowReport.Stretch;
import io.starling.chaos.harness.arena.Setting;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.report.Table;
import io.starling.node.chart.HtmlPage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Renders a {@link GrowReport} as text or HTML. */
final class GrowText {

  private GrowText() {}

  static String of(GrowReport report) {
    StringBuilder text = new StringBuilder("\n");
    text.append(setting(report)).append("\n\n").append(phases(report).text()).append('\n');
    findings(report).forEach(line -> text.append(line).append('\n'));
    report.failings().forEach(failing -> text.append("\n! ").append(failing.strip()));
    return text.append(report.held() ? "\n" : "\n\n").append(report.result()).toString();
  }

  static String html(GrowReport report) {
    HtmlPage page =
        new HtmlPage("starling grow: " + report.result())
            .text(setting(report))
            .picture(GrowPicture.of(report));
    phases(report).addTo(page);
    findings(report).forEach(page::text);
    report.failings().forEach(page::text);
    return page.text();
  }

  /** The progress line for one second. */
  static String second(Meter.Slice slice) {
    Times small = slice.small();
    return "%4d s  %-10s %,7d requests/s"
            .formatted(slice.second(), slice.phase().word(), small.calls())
        + "  p50 %7.2f  p99 %7.2f  p99.9 %7.2f ms".formatted(small.p50(), small.p99(), small.p999())
        + (slice.errors() == 0 ? "" : "  " + slice.errors() + " ERRORS");
  }

  static String entries(Entries entries) {
    return "%,d entries of %,d B and %,d of %,d B"
        .formatted(entries.count(), entries.valueSize(), entries.large(), entries.largeSize());
  }

  /** The client library, the port and the data set. */
  static String subject(GrowReport report) {
    return "%s, %s; %s"
        .formatted(report.setting().client(), report.setting().mode(), entries(report.entries()));
  }

  private static String setting(GrowReport report) {
    Setting setting = report.setting();
    return "%s; %d threads, %,d requests/s plus %s for large entries; 50 %% writes"
        .formatted(subject(report), setting.threads(), setting.callsPerSecond(), report.large());
  }

  private static Table phases(GrowReport report) {
    Table table =
        new Table(
            "<phase",
            ">seconds",
            ">requests/s",
            ">p50 ms",
            ">p99 ms",
            ">p99.9 ms",
            ">max ms",
            ">large p50 ms");
    for (Stretch phase : report.phases()) {
      Times small = phase.small();
      table.row(
          phase.phase().word(),
          fixed(phase.seconds(), 0),
          fixed(phase.callsPerSecond(), 0),
          fixed(small.p50(), 2),
          fixed(small.p99(), 2),
          fixed(small.p999(), 2),
          fixed(small.max(), 1),
          phase.large().calls() == 0 ? "-" : fixed(phase.large().p50(), 0));
    }
    return table;
  }

  /** What else there is to say, a sentence a line. */
  static List<String> findings(GrowReport report) {
    List<String> lines = new ArrayList<>();
    GrowReport.Moved moved = report.moved();
    lines.add(
        "the new node received %d copies (even share: %d) and %d primary roles; drain %s"
            .formatted(
                moved.copies(),
                moved.fair(),
                moved.primaries(),
                moved.emptied() ? "completed" : "timed out"));
    lines.addAll(errors(report));
    if (report.redirections() != null) {
      lines.add("%,d requests were redirected".formatted(report.redirections()));
    }
    lines.add(
        "%,d entries read back, %,d unreadable; %,d incorrect replies in total"
            .formatted(
                report.entries().total() - report.unreadEntries(),
                report.unreadEntries(),
                report.wrongAnswers()));
    lines.add("starling verify: " + report.verified());
    lines.add(report.reserves().isEmpty() ? "all reserves released" : "reserves still in use");
    return lines;
  }

  private static List<String> errors(GrowReport report) {
    if (report.errors().isEmpty()) {
      return List.of("no client errors");
    }
    List<String> lines = new ArrayList<>();
    for (ErrorCount error : report.errors()) {
      lines.add(
          "%,d %s errors (outcome: %s, phase: %s)"
              .formatted(error.count(), error.code(), error.outcome(), error.phase().word()));
    }
    return Collections.unmodifiableList(lines);
  }
}
