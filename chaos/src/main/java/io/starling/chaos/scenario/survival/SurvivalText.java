package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Setting;
import io.starling.chaos.report.Table;
import io.starling.chaos.scenario.survival.Unavailability.Spread;
import java.util.stream.Stream;

/** A {@link SurvivalReport} for people. */
final class SurvivalText {
  static final String WRITES = "write outage";
  static final String SLOT = "longest slot outage";
  static final String RECOVERY = "recovery time";

  private SurvivalText() {}

  static String of(SurvivalReport report) {
    StringBuilder text = new StringBuilder();
    text.append('\n').append(setting(report)).append("\n\n");
    text.append(report.errors().isEmpty() ? "No client errors.\n" : errors(report).text());
    if (report.faults() > 0) {
      text.append('\n').append(outages(report).text());
    }
    text.append('\n').append(checks(report).text());
    report.examples().forEach(example -> text.append('\n').append(example.strip()).append('\n'));
    return text.append("\n" + report.result()).toString();
  }

  /** Who called what, in a sentence. */
  static String setting(SurvivalReport report) {
    Setting setting = report.setting();
    String rate =
        setting.callsPerSecond() == 0
            ? "unlimited rate"
            : "%,d requests/s".formatted(setting.callsPerSecond());
    return "%d client threads on %s (%s, %s, %s): %,d requests in %,d s, %,d acknowledged writes."
        .formatted(
            setting.threads(),
            setting.server(),
            setting.client(),
            setting.mode(),
            rate,
            report.operations(),
            report.seconds(),
            report.acknowledgedWrites());
  }

  static Table checks(SurvivalReport report) {
    Table table = new Table("<result", "<check", "<observed");
    report.checks().forEach(check -> table.row(check.mark(), check.what(), check.found()));
    return table;
  }

  static Table errors(SurvivalReport report) {
    Table table = new Table("<error", "<outcome", ">count");
    report.errors().forEach(error -> table.row(error.code(), error.outcome(), error.count()));
    return table;
  }

  /** The distribution of outage times, in three rows per scenario. */
  static Table outages(SurvivalReport report) {
    Table table =
        new Table("<state/fault", ">count", ">on primaries", "<ms", ">p50", ">p90", ">p99", ">max");
    for (Unavailability each : report.unavailability()) {
      table.row(cells(each.anyWrite(), each.scenario(), each.faults(), each.ofPrimaries(), WRITES));
      table.row(cells(each.slot(), "", "", "", SLOT));
      table.row(cells(each.recovery(), "", "", "", RECOVERY));
    }
    return table;
  }

  private static Object[] cells(Spread spread, Object... labels) {
    Stream<Long> millis =
        Stream.of(
            spread.medianMillis(), spread.p90Millis(), spread.p99Millis(), spread.maxMillis());
    return Stream.concat(Stream.of(labels), millis).toArray();
  }
}
