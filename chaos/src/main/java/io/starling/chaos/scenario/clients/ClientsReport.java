package io.starling.chaos.scenario.clients;

import io.starling.chaos.harness.arena.Verdict;
import io.starling.node.text.TextTable;
import java.util.List;

/** The outcome of {@code starling chaos clients}. */
record ClientsReport(boolean held, List<Count> counts, List<String> errors) implements Verdict {

  record Count(String library, String name, long expected, long found) {
    boolean isRight() {
      return expected == found;
    }
  }

  /**
   * @param errors examples of those that the applications saw
   */
  static ClientsReport of(List<Count> counts, List<String> errors) {
    return new ClientsReport(
        counts.stream().allMatch(Count::isRight), List.copyOf(counts), List.copyOf(errors));
  }

  @Override
  public String text() {
    TextTable table = new TextTable("<LIBRARY", "<COUNT", ">EXPECTED", ">FOUND", "<VERDICT");
    for (Count count : counts) {
      table.row(
          count.library(),
          count.name(),
          Long.toString(count.expected()),
          Long.toString(count.found()),
          count.isRight() ? "right" : "WRONG");
    }
    StringBuilder text = new StringBuilder(table.toString());
    errors.forEach(error -> text.append(error).append('\n'));
    return text + result();
  }
}
