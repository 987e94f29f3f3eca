package io.starling.node.table;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** What a cell looks like. */
public enum CellKind {
  DATE,
  NUMBER,
  TEXT,
  MISSING;

  private static final Set<String> GAPS =
      Set.of(
          "",
          "-",
          "na",
          "n/a",
          "#n/a",
          "<na>",
          "nan",
          "null",
          "none",
          "undefined",
          "\\n",
          "inf",
          "+inf",
          "-inf",
          "infinity",
          "+infinity",
          "-infinity",
          "∞",
          "-∞");

  /** Whether the cell says that there is no finite value. */
  public static boolean isMissing(String cell) {
    return GAPS.contains(cell.toLowerCase(Locale.ROOT));
  }

  static CellKind of(String cell) {
    if (isMissing(cell)) {
      return MISSING;
    }
    if (NumberText.parse(cell) != null) {
      return NUMBER;
    }
    return DateText.parse(cell) != null ? DATE : TEXT;
  }

  /** The most frequent kind in a column; {@link #MISSING} only if there is no other. */
  static CellKind usual(List<Row> rows, int column) {
    Map<CellKind, Integer> counts = new EnumMap<>(CellKind.class);
    rows.forEach(row -> counts.merge(of(row.cell(column)), 1, Integer::sum));
    counts.put(MISSING, 0);
    return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  boolean isData() {
    return this == DATE || this == NUMBER;
  }
}
