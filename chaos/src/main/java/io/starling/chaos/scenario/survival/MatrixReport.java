package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Verdict;
import io.starling.chaos.scenario.survival.Cell.Result;
import io.starling.node.text.TextTable;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What came of going on with the {@link Matrix} for a while. The names are those of the JSON.
 *
 * @param held whether nothing failed, and all that was asked for by name can be had here
 * @param cells that were run, or cannot be had here, as they are now
 * @param failures of this time
 */
record MatrixReport(boolean held, List<Cell> cells, List<Failure> failures) implements Verdict {
  MatrixReport {
    cells = List.copyOf(cells);
    failures = List.copyOf(failures);
  }

  @Override
  public String text() {
    TextTable table = new TextTable("<state/fault", "<result", "<recovery, s: median, max (runs)");
    for (Cell cell : cells) {
      String result = cell.result().label();
      table.row(cell.scenario(), result, cell.result() == Result.HELD ? cell.text(0) : cell.note());
    }
    return table
        + failures.stream().map(Failure::text).collect(Collectors.joining("", "\n", "\n"))
        + result();
  }
}
