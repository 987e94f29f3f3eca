package io.starling.chaos.scenario.filling;

import io.starling.chaos.harness.arena.Verdict;
import io.starling.node.text.TextTable;
import java.util.stream.Stream;

/** The outcome of {@code starling fill}. Only the predictive policy must not refuse writes. */
record FillReport(boolean held, Run reactive, Run predictive) implements Verdict {
  /**
   * One cluster's outcome.
   *
   * @param refused writes answered with {@code OOM}
   * @param failed writes answered with another error
   * @param lost entries, the preload included, that were missing, wrong or unreadable at the end
   * @param fullestPercent the highest memory use of any node, with copies on probation
   */
  record Run(long writes, long refused, long failed, long lost, long copies, long fullestPercent) {}

  static FillReport of(Run reactive, Run predictive) {
    return new FillReport(
        reactive.lost() + predictive.lost() + predictive.refused() + predictive.failed() == 0,
        reactive,
        predictive);
  }

  @Override
  public String text() {
    TextTable table =
        new TextTable(
            "<POLICY", ">WRITES", ">OOM", ">OTHER ERRORS", ">LOST", ">COPIES", ">FULLEST%");
    table.row(cells("reactive", reactive));
    table.row(cells("predictive", predictive));
    return table + result();
  }

  private static String[] cells(String policy, Run run) {
    return Stream.<Object>of(
            policy,
            run.writes(),
            run.refused(),
            run.failed(),
            run.lost(),
            run.copies(),
            run.fullestPercent())
        .map(Object::toString)
        .toArray(String[]::new);
  }
}
