package io.starling.node.table;

import io.starling.node.input.TextFile;
import java.util.List;

/**
 * One row of a table.
 *
 * @param line where it starts in the file, from 1; in JSON, the number of the sample
 * @param cells without quotes; trimmed unless they were quoted
 */
public record Row(long line, List<String> cells) {
  /** A cell without white space around it; empty beyond the end of the row. */
  public String cell(int column) {
    return column < cells.size() ? TextFile.trim(cells.get(column)) : "";
  }

  /** The number of cells up to the last that is not empty. */
  public int width() {
    int width = cells.size();
    while (width > 0 && cell(width - 1).isEmpty()) {
      width--;
    }
    return width;
  }
}
