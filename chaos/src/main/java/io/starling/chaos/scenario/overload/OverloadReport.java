package io.starling.chaos.scenario.overload;

import io.starling.chaos.harness.arena.Verdict;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The result of {@code starling overload}. */
public record OverloadReport(boolean held, List<Row> loads) implements Verdict {
  /**
   * One load.
   *
   * @param errors error replies, wrong replies and broken connections, counted by their text
   */
  public record Row(
      String load,
      long commands,
      double seconds,
      long failovers,
      long bystanderCommands,
      double bystanderP99Millis,
      double bystanderMaxMillis,
      Map<String, Long> errors) {
    boolean passed() {
      return errors.isEmpty() && failovers == 0 && commands > 0 && bystanderCommands > 0;
    }

    String line() {
      return String.format(
          Locale.ROOT,
          "%-24s %,10d commands in %5.1f s, %d failovers, other clients p99 %.0f ms (max %.0f), errors: %s",
          load,
          commands,
          seconds,
          failovers,
          bystanderP99Millis,
          bystanderMaxMillis,
          errors.isEmpty() ? "none" : errors);
    }
  }

  static OverloadReport of(List<Row> loads) {
    return new OverloadReport(loads.stream().allMatch(Row::passed), List.copyOf(loads));
  }

  @Override
  public String text() {
    return "%d of %d loads passed."
        .formatted(loads.stream().filter(Row::passed).count(), loads.size());
  }
}
