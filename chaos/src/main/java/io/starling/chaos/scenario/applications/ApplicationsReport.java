package io.starling.chaos.scenario.applications;

import io.starling.chaos.harness.arena.Verdict;
import io.starling.node.text.TextTable;
import java.util.List;

/**
 * The result of {@code starling survive-apps}.
 *
 * @param moves those that were ordered and seen to complete
 * @param lockWaitMillisMax the longest time from the end of a failover until all keys were read
 */
public record ApplicationsReport(
    int kills,
    int pauses,
    int moves,
    long lockWaitMillisMax,
    List<Row> workloads,
    List<String> violations)
    implements Verdict {
  /** The requests of one workload, by outcome. */
  public record Row(String name, long applied, long notApplied, long unknown) {}

  @Override
  public boolean held() {
    return violations.isEmpty();
  }

  @Override
  public String text() {
    TextTable table = new TextTable("<WORKLOAD", ">APPLIED", ">NOT APPLIED", ">UNKNOWN");
    workloads.forEach(row ->
        table.row(
            row.name(),
            Long.toString(row.applied()),
            Long.toString(row.notApplied()),
            Long.toString(row.unknown())));
    return "%s%n%d kills, %d pauses, %d moves; all keys readable within %d ms of each failover%n%s%n%s"
        .formatted(
            table,
            kills,
            pauses,
            moves,
            lockWaitMillisMax,
            String.join("\n", violations).indent(0),
            result());
  }
}
