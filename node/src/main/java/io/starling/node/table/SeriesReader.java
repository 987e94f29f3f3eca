package io.starling.node.table;

import io.starling.node.input.InputException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cursor over the samples of one column of a table, in the order of the file. */
public final class SeriesReader {
  /** Grafana's "series as rows" export. */
  public static final List<String> SERIES_AS_ROWS = List.of("Series", "Time", "Value");

  private static final double STEPS_MAX = 1e9;

  private final Table table;
  private final long stepMillis;
  private final int keyColumn;
  private final int valueColumn;
  private final int counter;
  private final @Nullable TimeColumn times;
  private final NumberColumn values;
  private final @Nullable String selected;
  private Row row;
  private long atMillis;
  private double value;
  private long samples;
  private long gaps;
  private String firstGap = "";
  private boolean otherSeries;

  /**
   * @param column name or number of the values; null to detect them
   * @param key name or number of a column of keys; null for none
   * @param stepMillis between samples, if the table has no times
   */
  public SeriesReader(Table table, @Nullable String column, @Nullable String key, long stepMillis)
      throws InputException {
    if (table.sample().isEmpty()) {
      throw table.error("there are no data rows");
    }
    this.table = table;
    this.stepMillis = stepMillis;
    this.row = table.sample().getFirst();
    boolean stacked = key == null && table.header().equals(SERIES_AS_ROWS);
    this.selected =
        !stacked ? null : column == null || column.matches("Value|3") ? row.cell(0) : column;
    int named = stacked ? 2 : column == null ? Columns.NONE : table.column(column);
    this.keyColumn = key == null ? Columns.NONE : table.column(key);
    Columns columns = new Columns(table, List.of(named, keyColumn));
    this.times = columns.time();
    this.counter =
        times == null ? columns.counter(key != null, named != Columns.NONE) : Columns.NONE;
    this.valueColumn = named == Columns.NONE && !isEvents() ? columns.value() : named;
    this.values = new NumberColumn(table, valueColumn);
    if (times == null && table.width() > 1 && table.hints().timeColumn() == null) {
      table.warn(
          "no column holds dates; "
              + (counter == Columns.NONE
                  ? "each row is one step"
                  : Table.quoted(table.name(counter)) + " counts the steps")
              + " (see --time-column)");
    }
  }

  /** Moves to the next sample; false at the end. A series without any value is an error. */
  public boolean advance() throws IOException {
    for (Row next = table.next(); next != null; next = table.next()) {
      if (selected == null || selected.equals(next.cell(0))) {
        read(next);
        return true;
      }
      otherSeries = true;
    }
    if (samples == gaps) {
      throw table.error(Table.quoted(name()) + " has no values");
    }
    if (gaps > 0) {
      table.warn(
          gaps
              + " of "
              + samples
              + " samples have no value and count as gaps, the first in "
              + firstGap);
    }
    if (otherSeries) {
      table.warn("using the series " + Table.quoted(name()) + "; --column selects another");
    }
    return false;
  }

  private void read(Row next) throws IOException {
    row = next;
    table.requireWidth(row, table.width());
    atMillis = times == null ? step() * stepMillis : times.read(row);
    if (isEvents()) {
      atMillis -= atMillis % 1000;
      value = 1;
    } else {
      value = values.read(row);
    }
    samples++;
    if (Double.isNaN(value) && gaps++ == 0) {
      firstGap = table.place(row);
    }
  }

  private long step() throws InputException {
    double step =
        counter == Columns.NONE ? (double) table.position() : TimeColumn.number(row.cell(counter));
    if (counter != Columns.NONE && !(step % 1 == 0 && Math.abs(step) < STEPS_MAX)) {
      throw table.error(row, counter, "is not the number of a step; see --time-column");
    }
    return (long) step;
  }

  /**
   * Whether samples are single requests: those of a second add up, and a second without any is 0.
   */
  public boolean isEvents() {
    return table.format() == Table.Format.MONITOR;
  }

  /** Whether the file has real times. */
  public boolean hasTimes() {
    return times != null;
  }

  /** The name of the series. */
  public String name() {
    return isEvents() ? "requests" : selected == null ? table.name(valueColumn) : selected;
  }

  /** The time of the sample, since 1970. */
  public long atMillis() {
    return atMillis;
  }

  /** The time for output; the number of the row if there are no times. */
  public String label() {
    return times == null ? String.valueOf(table.position() + 1) : times.label(row, atMillis);
  }

  /** The value; NaN for a gap. */
  public double value() {
    return value;
  }

  /** The value, which must be a gap or a load. */
  public double load() throws InputException {
    return values.requireLoad(value, row, valueColumn);
  }

  /** The key; null if no column of keys was named. */
  public byte @Nullable [] key() throws InputException {
    return keyColumn == Columns.NONE ? null : table.key(row, keyColumn);
  }
}
