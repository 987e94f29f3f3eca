package io.starling.node.cli.forecast;

import io.starling.node.input.InputException;
import io.starling.node.table.CellKind;
import io.starling.node.table.ColumnName;
import io.starling.node.table.Columns;
import io.starling.node.table.NumberColumn;
import io.starling.node.table.Row;
import io.starling.node.table.SeriesReader;
import io.starling.node.table.Table;
import io.starling.node.table.TimeColumn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A table as a log of requests: time, key and optionally a count, found by name or by position. */
public final class AccessLog {
  /** A log is streamed, so this limits time rather than memory. */
  public static final long BYTES_MAX = 256L << 30;

  private final Table table;
  private final TimeColumn times;
  private final int keyColumn;
  private final int countColumn;
  private final NumberColumn counts;
  private final boolean counted;
  private final boolean totals;

  /**
   * Some requests for one key.
   *
   * @param atMillis since 1970
   */
  public record Line(long atMillis, byte[] key, double count) {}

  /**
   * @param key name or number of the column of keys; null to detect it
   * @param count likewise of the counts
   */
  public AccessLog(Table table, @Nullable String key, @Nullable String count)
      throws InputException {
    if (table.sample().isEmpty()) {
      throw table.error("there are no data rows");
    }
    if (table.width() < 2) {
      throw table.error("there is only one column; a log has time, key and optionally count");
    }
    this.table = table;
    int namedKey = key == null ? Columns.NONE : table.column(key);
    int namedCount = count == null ? Columns.NONE : table.column(count);
    Columns columns = new Columns(table, List.of(namedKey, namedCount));
    this.times = Objects.requireNonNullElseGet(columns.time(), () -> columns.time(0));
    List<Integer> free = new ArrayList<>(columns.remaining());
    this.keyColumn = key == null ? findKey(free) : namedKey;
    free.remove(Integer.valueOf(keyColumn));
    this.countColumn = count == null ? findCount(free) : namedCount;
    this.counts = new NumberColumn(table, countColumn);
    this.counted =
        table.kind(countColumn) != CellKind.MISSING
            || ColumnName.COUNT.matches(table.name(countColumn));
    this.totals = key == null && lacksKeys();
    if (!totals && table.sample().stream().allMatch(row -> row.cell(keyColumn).isEmpty())) {
      throw table.error("'" + table.name(keyColumn) + "' holds no keys; see --key and --total");
    }
    boolean choice =
        free.stream().anyMatch(i -> i != countColumn && table.kind(i) != CellKind.MISSING);
    if (!totals && key == null && (choice || isUnnamedNumber(keyColumn))) {
      table.warn(
          "keys are taken from '"
              + table.name(keyColumn)
              + "', and "
              + (countColumn < table.width()
                  ? "counts from '" + table.name(countColumn) + "'"
                  : "a row without a count is one request")
              + "; see --key, --column and --total");
    }
  }

  private int findKey(List<Integer> free) {
    return first(free, i -> table.name(i).equalsIgnoreCase("key"))
        .or(() -> first(free, i -> ColumnName.KEY.matches(table.name(i))))
        .or(() ->
            first(
                free,
                i ->
                    table.kind(i) == CellKind.TEXT
                        && (!table.header().isEmpty() || !times.covers(0))))
        .or(() ->
            first(
                free,
                i -> table.kind(i) != CellKind.MISSING && !ColumnName.COUNT.matches(table.name(i))))
        .orElse(Columns.NONE);
  }

  /** Without a column of counts, the one beyond the last: single rows may still have a count. */
  private int findCount(List<Integer> free) {
    return first(free, i -> ColumnName.COUNT.matches(table.name(i)))
        .or(() ->
            first(
                free,
                i ->
                    table.header().isEmpty()
                        ? table.kind(i) != CellKind.MISSING
                        : free.size() == 1 && table.kind(i) == CellKind.NUMBER))
        .orElse(table.header().isEmpty() && !free.isEmpty() ? free.getFirst() : table.width());
  }

  private static Optional<Integer> first(List<Integer> columns, Predicate<Integer> test) {
    return columns.stream().filter(test).findFirst();
  }

  private boolean isUnnamedNumber(int column) {
    return table.kind(column) == CellKind.NUMBER && !ColumnName.KEY.matches(table.name(column));
  }

  /** Keys may be numbers, but not fractions, and a log does not have one row every so often. */
  private boolean lacksKeys() {
    if (keyColumn == Columns.NONE
        || table.format() == Table.Format.JSON
        || table.header().equals(SeriesReader.SERIES_AS_ROWS)) {
      return true;
    }
    if (table.header().isEmpty() || !isUnnamedNumber(keyColumn)) {
      return false;
    }
    boolean fractions =
        table.sample().stream().anyMatch(row -> row.cell(keyColumn).matches("\\d+[.,]\\d+.*"));
    return fractions
        || (!ColumnName.COUNT.matches(table.name(countColumn)) && times.looksPeriodic());
  }

  /**
   * Whether the table has no keys, and is to be read as {@link
   * io.starling.node.cli.forecast.TotalLoad} instead.
   */
  public boolean isTotals() {
    return totals;
  }

  /** The next line; null at the end. */
  public @Nullable Line next() throws IOException {
    Row row = table.next();
    if (row == null) {
      return null;
    }
    table.requireWidth(row, Math.max(table.width(), countColumn + 1));
    long atMillis = times.read(row);
    boolean single =
        countColumn >= row.cells().size() || (row.cell(countColumn).isEmpty() && !counted);
    double count = single ? 1 : counts.read(row);
    if (Double.isNaN(count)) {
      throw table.error(row, countColumn, "is not a count");
    }
    return new Line(
        atMillis, table.key(row, keyColumn), counts.requireLoad(count, row, countColumn));
  }
}
