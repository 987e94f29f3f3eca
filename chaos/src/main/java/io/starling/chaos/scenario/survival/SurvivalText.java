package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Setting;
import io.starling.chaos.scenario.survival.SurvivalReport.ErrorCount;
import io.starling.chaos.scenario.survival.Unavailability.Spread;
import io.starling.node.text.TextTable;
import java.util.ArrayList;
import java.util.List;

/** A {@link SurvivalReport} for people. */
final class SurvivalText {
  private SurvivalText() {}

  static String of(SurvivalReport report) {
    StringBuilder text = new StringBuilder();
    text.append('\n').append(setting(report)).append("\n\n").append(errors(report));
    if (report.faults() > 0) {
      text.append('\n').append(outages(report));
    }
    text.append('\n').append(checks(report));
    report.examples().forEach(example -> text.append('\n').append(example.strip()).append('\n'));
    return text.append(report.held() ? "\nit held" : "\nIT DID NOT HOLD").toString();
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

  private static TextTable checks(SurvivalReport report) {
    TextTable table = new TextTable("<", "<check", "<observed");
    for (Check check : report.checks()) {
      table.row(check.mark(), check.what(), check.found());
    }
    return table;
  }

  private static String errors(SurvivalReport report) {
    if (report.errors().isEmpty()) {
      return "no client saw an error\n";
    }
    TextTable table = new TextTable("<error", "<outcome", ">times");
    for (ErrorCount error : report.errors()) {
      table.row(error.code(), error.outcome(), number(error.count()));
    }
    return table.toString();
  }

  private static TextTable outages(SurvivalReport report) {
    TextTable table =
        new TextTable(
            "<state/fault",
            ">times",
            ">on primaries",
            "<milliseconds",
            ">median",
            ">p90",
            ">p99",
            ">longest");
    for (List<String> row : outageRows(report)) {
      table.row(row.toArray(String[]::new));
    }
    return table;
  }

  /** Three for each scenario: its name, how often, how long. */
  static List<List<String>> outageRows(SurvivalReport report) {
    List<List<String>> rows = new ArrayList<>();
    for (Unavailability scenario : report.unavailability()) {
      String times = number(scenario.faults());
      List<String> first = List.of(scenario.scenario(), times, number(scenario.ofPrimaries()));
      List<String> none = List.of("", "", "");
      rows.add(row(first, "write outage", scenario.anyWrite()));
      rows.add(row(none, "longest slot outage", scenario.slot()));
      rows.add(row(none, "recovery time", scenario.recovery()));
    }
    return rows;
  }

  private static List<String> row(List<String> first, String what, Spread spread) {
    List<String> row = new ArrayList<>(first);
    row.add(what);
    row.add(number(spread.medianMillis()));
    row.add(number(spread.p90Millis()));
    row.add(number(spread.p99Millis()));
    row.add(number(spread.maxMillis()));
    return row;
  }

  private static String number(long value) {
    return "%,d".formatted(value);
  }
}
