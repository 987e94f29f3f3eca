package io.starling.chaos.scenario.moves;

import io.starling.chaos.report.Table;
import io.starling.chaos.scenario.moves.TrialRecord.End;
import io.starling.gossip.status.MovePhase;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** A {@link MovesReport} for people. */
final class MovesText {

  private MovesText() {}

  static String of(MovesReport report) {
    StringBuilder text = new StringBuilder("\n");
    text.append("Faults injected in each move phase");
    text.append(" (moves completed, moves rolled back):\n\n");
    text.append(table(report).text()).append('\n').append(totals(report).text());
    report.failings().forEach(failing -> text.append("\n! ").append(failing.strip()));
    return text.append("\n" + report.result()).toString();
  }

  /** The phase table and the result in Markdown. */
  static String markdown(MovesReport report, String commit) {
    return table(report).markdown()
        + "\nCommit: %s. Acknowledged writes: %,d, lost: %,d. %s.\n"
            .formatted(commit, report.acknowledgedWrites(), report.lostWrites(), report.result());
  }

  private static Table table(MovesReport report) {
    Table table = new Table(row("<phase", fault -> ">" + fault.word()).toArray(String[]::new));
    for (MovePhase phase : MigrationFault.PHASES) {
      table.row(row(MigrationFault.word(phase), fault -> cell(report, phase, fault)).toArray());
    }
    return table;
  }

  private static Stream<String> row(String first, Function<MigrationFault, String> cell) {
    return Stream.concat(Stream.of(first), Arrays.stream(MigrationFault.values()).map(cell));
  }

  private static String cell(MovesReport report, MovePhase phase, MigrationFault fault) {
    List<TrialRecord> here =
        report.records().stream()
            .filter(record -> record.phase() == phase && record.blow() == fault)
            .toList();
    if (here.isEmpty()) {
      return fault.phases().contains(phase) ? "0" : "-";
    }
    return "%d (%d, %d)"
        .formatted(here.size(), count(here, End.COMPLETED), count(here, End.UNDONE));
  }

  private static long count(List<TrialRecord> records, End end) {
    return records.stream().filter(record -> record.end() == end).count();
  }

  private static Table totals(MovesReport report) {
    String setting = "<" + report.setting().client() + ", " + report.setting().mode();
    Table table = new Table(setting, ">");
    long hit = report.records().stream().filter(TrialRecord::wasHit).count();
    table.row("faults planned", report.trials());
    table.row("faults injected", hit);
    table.row("moves that missed the phase", report.records().size() - hit);
    table.row("longest recovery, ms", slowest(report));
    table.row("operations", report.operations());
    table.row("acknowledged writes", report.acknowledgedWrites());
    table.row("lost writes", report.lostWrites());
    table.row("wrong reads", report.wrongReads() + report.wrongEntries());
    table.row("undecided", report.undecided());
    table.row("unreadable keys", report.unreadKeys());
    table.row("starling verify", report.verified());
    return table;
  }

  private static long slowest(MovesReport report) {
    return report.records().stream().mapToLong(TrialRecord::millis).max().orElse(0);
  }
}
