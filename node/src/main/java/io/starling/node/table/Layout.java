package io.starling.node.table;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the data of a delimited file from titles, headers and footers.
 *
 * <p>The later rows of a sample show what data looks like. The preamble ends with the last heading
 * above the first such row, so a damaged first sample is reported and not skipped.
 */
final class Layout {
  static final int COLUMNS_EXAMINED = 64;

  private static final Pattern REMARK =
      Pattern.compile(
          "(?i)(grand |sub)?(totals?|sum|summe|gesamt|average|avg|mean|min|max):?|\\(\\d+ rows?\\)|#+ .*|#|```\\w*|[-+=]{3,}");

  private final List<Row> sample;
  private final List<CellKind> kinds;

  /** The column that marks a row as data: the first with dates, else with numbers. */
  private final int anchor;

  private final List<Row> preamble;
  private final @Nullable Row header;

  Layout(List<Row> sample) {
    this.sample = sample;
    List<Row> filled = sample.stream().filter(row -> row.width() > 0).toList();
    List<Row> later = filled.subList(filled.size() / 2, filled.size());
    int width = later.stream().mapToInt(Row::width).max().orElse(1);
    this.kinds =
        IntStream.range(0, Math.min(width, COLUMNS_EXAMINED))
            .mapToObj(column -> CellKind.usual(later, column))
            .toList();
    this.anchor =
        Math.max(0, kinds.indexOf(kinds.contains(CellKind.DATE) ? CellKind.DATE : CellKind.NUMBER));
    this.preamble = sample.subList(0, preambleRows());
    this.header = findHeader();
  }

  /** The rows above the data, the header among them. */
  List<Row> preamble() {
    return preamble;
  }

  @Nullable Row header() {
    return header;
  }

  /** Whether a row below the preamble is a total, a comment or the header again. */
  boolean isRemark(Row row) {
    String marker = row.cell(anchor);
    if (!marker.isEmpty() && Character.isDigit(marker.charAt(0))) {
      return false;
    }
    if (header != null && header.cells().equals(row.cells())) {
      return true;
    }
    return (REMARK.matcher(marker).matches() || REMARK.matcher(row.cell(0)).matches())
        && !CellKind.of(marker).isData();
  }

  private int preambleRows() {
    int end =
        IntStream.range(0, sample.size())
            .filter(i -> isData(sample.get(i)) && !isHeading(i) && !isAboveHeader(i))
            .findFirst()
            .orElse(Math.min(1, sample.size()));
    while (end > 0 && !isHeading(end - 1)) {
      end--;
    }
    return end;
  }

  /**
   * A line such as "Exported,2026-01-31" can look like data. A header soon after shows it is not.
   */
  private boolean isAboveHeader(int index) {
    Predicate<Row> named = row -> ColumnName.TIME.matches(row.cell(anchor));
    return sample.stream().limit(index).noneMatch(named)
        && sample.stream().limit(10).skip(index + 1L).anyMatch(named);
  }

  private boolean isData(Row row) {
    return kinds.get(anchor).isData() && CellKind.of(row.cell(anchor)).isData();
  }

  private boolean isHeading(int index) {
    Row row = sample.get(index);
    String marker = row.cell(anchor);
    if (row.width() == 0
        || (index > 0
            && kinds.get(anchor) != CellKind.DATE
            && row.cells().stream().allMatch(CellKind::isMissing))) {
      return false;
    }
    if (ColumnName.TIME.matches(marker)
        || marker.equals("Label")
        || (index == 0 && row.cell(0).isEmpty() && row.cell(1).equals("0"))) {
      return true;
    }
    if (CellKind.of(marker).isData()) {
      return row.cells().size() == 1 && kinds.size() > 1 && index == 0;
    }
    boolean digits = marker.chars().anyMatch(Character::isDigit);
    if (index == 0 && kinds.get(anchor) == CellKind.DATE && !digits) {
      return true;
    }
    boolean values =
        IntStream.range(0, kinds.size()).anyMatch(i -> CellKind.of(row.cell(i)).isData());
    boolean damaged = index > 0 && !marker.isEmpty() && Character.isDigit(marker.charAt(0));
    boolean gaps =
        IntStream.range(0, kinds.size())
                .filter(i -> kinds.get(i).isData())
                .allMatch(i -> CellKind.isMissing(row.cell(i)))
            && index > 0
            && kinds.get(anchor) == CellKind.NUMBER
            && anchor > 0;
    return !values && !damaged && !gaps;
  }

  private @Nullable Row findHeader() {
    List<Row> candidates =
        preamble.reversed().stream()
            .filter(row -> row.width() > 0 && row.cells().size() >= Math.min(2, kinds.size()))
            .toList();
    return candidates.stream()
        .filter(row -> ColumnName.TIME.matches(row.cell(anchor)) && !isUnits(row))
        .findFirst()
        .or(() -> candidates.stream().filter(row -> !isUnits(row)).findFirst())
        .or(() -> candidates.stream().findFirst())
        .orElse(null);
  }

  private static boolean isUnits(Row row) {
    return row.cells().stream()
        .allMatch(cell ->
            cell.matches("|-+|UTC|\\(.*\\)|\\[.*]")
                || (Unit.of(cell) != null && !ColumnName.COUNT.matches(cell)));
  }
}
