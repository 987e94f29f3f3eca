package io.starling.chaos.scenario.moves;

import io.starling.chaos.scenario.moves.TrialRecord.End;
import io.starling.gossip.status.MovePhase;
import io.starling.node.text.TextTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link MovesReport} for people. */
final class MovesText {
  private static final String PHASE = "phase";

  private MovesText() {}

  static String of(MovesReport report) {
    StringBuilder text = new StringBuilder("\n");
    text.append("Faults injected in each move phase");
    text.append(
        " (moves completed, moves rolled back):\n\n");
    text.append(table(report)).append('\n').append(totals(report));
    report.failings().forEach(failing -> text.append("\n! ").append(failing.strip()));
    return text.append(report.held() ? "\nit held" : "\n\nIT DID NOT HOLD").toString();
  }

  private static TextTable table(MovesReport report) {
    List<List<String>> rows = rows(report);
    TextTable table =
        new TextTable(
            rows.getFirst().stream()
                .map(heading -> (heading.equals(PHASE) ? "<" : ">") + heading)
                .toArray(String[]::new));
    rows.stream().skip(1).forEach(row -> table.row(row.toArray(String[]::new)));
    return table;
  }

  /** The same table in Markdown, and how it ended. */
  static String markdown(MovesReport report, String commit) {
    List<String> lines =
        rows(report).stream()
            .map(row -> "| " + String.join(" | ", row) + " |\n")
            .collect(Collectors.toCollection(ArrayList::new));
    lines.add(1, "| --- |" + " ---: |".repeat(MigrationFault.values().length) + "\n");
    return "%s\nCommit: %s. Acknowledged writes: %s, lost: %s. %s.\n"
        .formatted(
            String.join("", lines),
            commit,
            number(report.acknowledgedWrites()),
            number(report.lostWrites()),
            report.held() ? "it held" : "it did not hold");
  }

  /** The blows, and for each phase what came of each of them. */
  private static List<List<String>> rows(MovesReport report) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(row(PHASE, MigrationFault::word));
    for (MovePhase phase : MigrationFault.PHASES) {
      rows.add(row(MigrationFault.word(phase), blow -> cell(report, phase, blow)));
    }
    return rows;
  }

  private static List<String> row(String first, Function<MigrationFault, String> cell) {
    return Stream.concat(Stream.of(first), Arrays.stream(MigrationFault.values()).map(cell))
        .toList();
  }

  private static String cell(MovesReport report, MovePhase phase, MigrationFault blow) {
    List<TrialRecord> here =
        report.records().stream()
            .filter(record -> record.phase() == phase && record.blow() == blow)
            .toList();
    if (here.isEmpty()) {
      return blow.phases().contains(phase) ? "0" : "-";
    }
    return "%d (%d, %d)"
        .formatted(here.size(), count(here, End.COMPLETED), count(here, End.UNDONE));
  }

  private static long count(List<TrialRecord> records, End end) {
    return records.stream().filter(record -> record.end() == end).count();
  }

  private static TextTable totals(MovesReport report) {
    String setting = "<" + report.setting().client() + ", " + report.setting().mode();
    TextTable table = new TextTable(setting, ">");
    long hit = report.records().stream().filter(TrialRecord::wasHit).count();
    table.row("faults planned", number(report.trials()));
    table.row("faults injected", number(hit));
    table.row("moves that missed the phase", number(report.records().size() - hit));
    table.row("longest recovery, ms", number(slowest(report)));
    table.row("operations", number(report.operations()));
    table.row("acknowledged writes", number(report.acknowledgedWrites()));
    table.row("lost writes", number(report.lostWrites()));
    table.row("wrong reads", number(report.wrongReads() + report.wrongEntries()));
    table.row("undecided", number(report.undecided()));
    table.row("unreadable keys", number(report.unreadKeys()));
    table.row("starling verify", report.verified());
    return table;
  }

  private static long slowest(MovesReport report) {
    return report.records().stream().mapToLong(TrialRecord::millis).max().orElse(0);
  }

  private static String number(long value) {
    return "%,d".formatted(value);
  }
}
