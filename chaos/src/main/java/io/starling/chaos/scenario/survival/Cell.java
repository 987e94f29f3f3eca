package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.EnumNames;
import io.starling.chaos.harness.faults.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What is known of a scenario. The names are those of the JSON.
 *
 * @param scenario state and fault
 * @param result of the last run
 * @param recoveries of every run that held, in milliseconds: until every hash slot took writes
 * @param commit that was run last
 * @param note why it did not hold, or cannot be had; else empty
 */
record Cell(String scenario, Result result, List<Long> recoveries, String commit, String note) {
  /** What came of a run. */
  enum Result {
    /** Nobody tried. */
    OPEN,
    HELD,
    /** Something did not hold in a run of several scenarios: this one is to be run alone. */
    SUSPECT,
    FAILED,
    /** The machine cannot do it. */
    IMPOSSIBLE;

    String label() {
      return switch (this) {
        case OPEN -> "not run";
        case HELD -> "passed";
        case IMPOSSIBLE -> "unsupported";
        case SUSPECT, FAILED -> EnumNames.of(this);
      };
    }
  }

  Cell {
    recoveries = List.copyOf(recoveries);
  }

  static Cell open(Scenario scenario) {
    return new Cell(scenario.word(), Result.OPEN, List.of(), "", "");
  }

  Cell held(long recoveryMillis, String newCommit) {
    List<Long> all = new ArrayList<>(recoveries);
    all.add(recoveryMillis);
    return new Cell(scenario, Result.HELD, all, newCommit, "");
  }

  Cell with(Result other, String newCommit, String why) {
    return new Cell(scenario, other, recoveries, newCommit, why);
  }

  /**
   * For a table: median and longest recovery in seconds, and how many runs.
   *
   * @param failures of it alone, with the commit that was run last
   */
  String text(long failures) {
    return result == Result.HELD && failures > 0
        ? "%s; **%d failed**".formatted(text(), failures)
        : text();
  }

  private String text() {
    return switch (result) {
      case OPEN -> "";
      case SUSPECT -> "?";
      case FAILED -> "**failed**";
      case IMPOSSIBLE -> "unsupported";
      case HELD -> distribution(recoveries);
    };
  }

  /** Median and longest, and of how many; of a single one just that. */
  static String distribution(List<Long> millis) {
    long[] sorted = millis.stream().mapToLong(Long::longValue).sorted().toArray();
    int half = sorted.length / 2;
    String longest = seconds(sorted[sorted.length - 1]);
    return sorted.length == 1
        ? longest
        : "%s, %s (%d)"
            .formatted(
                seconds((sorted[half] + sorted[sorted.length - 1 - half]) / 2),
                longest,
                sorted.length);
  }

  private static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f", millis / 1e3);
  }
}
