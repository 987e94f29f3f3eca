package io.starling.node.table;

import io.starling.node.input.InputException;
import io.starling.node.table.TableHints.DateOrder;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the times of a column, together with the time of day if that is in the next column. */
public final class TimeColumn {
  /** As seconds since 1970, this is in 1973. Smaller numbers are taken for values or counters. */
  private static final double EPOCH_MIN = 1e8;

  /** As seconds this is in the year 5138, so a larger number has a finer unit. */
  private static final double SECONDS_MAX = 1e11;

  /** Spreadsheets count days from 30 December 1899. */
  private static final int SERIAL_OF_1970 = 25_569;

  private static final int SERIAL_OF_2100 = 73_051;
  private static final Pattern COMPACT_DAY =
      Pattern.compile("((?:19|20)\\d\\d)(0[1-9]|1[0-2])([0-3]\\d)");
  private static final Pattern STANDARD =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d[-+:.\\dTZ ]*|\\d{9,}(\\.\\d*)?");
  private static final DateTimeFormatter LABEL =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

  private final Table table;
  private final int column;
  private final boolean split;
  private final boolean serial;
  private final boolean relative;
  private final Set<DateOrder> orders;
  private String lastText = "";
  private long lastMillis;
  private @Nullable DateOrder preferred;

  /** A reader of the column with this index, from 0. */
  public TimeColumn(Table table, int column) {
    this.table = table;
    this.column = column;
    this.split =
        table.kind(column) == CellKind.DATE
            && table.mostly(column, cell -> !cell.contains(":"))
            && table.mostly(column + 1, DateText::isClock);
    this.serial = isSerial(table, column);
    this.relative =
        table.mostly(column, cell -> number(cell) < EPOCH_MIN) && !isCompact(table, column);
    DateOrder given = table.hints().dateOrder();
    this.orders = given == null ? EnumSet.allOf(DateOrder.class) : EnumSet.of(given);
    if (serial) {
      table.warn(
          "'"
              + table.name(column)
              + "' is read as spreadsheet serial dates; otherwise give --time-column none");
    }
  }

  /**
   * Milliseconds since 1970 of a date outside any table, in UTC; empty unless it is unambiguous.
   */
  public static OptionalLong parse(String text) {
    DateText date = DateText.parse(text);
    if (date == null) {
      return isEpoch(text) ? OptionalLong.of(epochMillis(number(text))) : OptionalLong.empty();
    }
    Set<LocalDate> days = new HashSet<>(date.days().values());
    return days.size() == 1
        ? OptionalLong.of(date.millis(days.iterator().next(), ZoneOffset.UTC))
        : OptionalLong.empty();
  }

  static boolean isEpoch(String cell) {
    return number(cell) >= EPOCH_MIN;
  }

  static boolean isCompact(Table table, int column) {
    return table.mostly(column, COMPACT_DAY.asMatchPredicate());
  }

  static boolean isSerial(Table table, int column) {
    return table.mostly(
            column, cell -> number(cell) > SERIAL_OF_1970 && number(cell) < SERIAL_OF_2100)
        && (ColumnName.DATE.matches(table.name(column))
            || table.sample().stream().anyMatch(row -> number(row.cell(column)) % 1 > 0));
  }

  /** NaN unless the cell is a number without a unit. */
  static double number(String cell) {
    NumberText number = NumberText.parse(cell);
    if (number == null || !number.unit().symbol().isEmpty()) {
      return Double.NaN;
    }
    return Double.isNaN(number.point()) ? number.comma() : number.point();
  }

  /** Sets the order that a file format prescribes, for use where the dates leave it open. */
  public TimeColumn preferring(DateOrder order) {
    preferred = order;
    return this;
  }

  /** Whether the column with this index is part of the time. */
  public boolean covers(int index) {
    return index == column || (split && index == column + 1);
  }

  /** The time in the table's current row, in milliseconds since 1970. */
  public long read(Row row) throws IOException {
    String text = text(row);
    if (text.isEmpty() || !text.equals(lastText)) {
      lastMillis = millis(row, text);
      lastText = text;
    }
    return lastMillis;
  }

  /** Whether the first rows have one time each at regular intervals, as a metric has. */
  public boolean looksPeriodic() {
    long[] times =
        table.sample().stream()
            .flatMapToLong(row -> roughly(text(row)).stream())
            .distinct()
            .sorted()
            .toArray();
    return times.length > 2
        && times.length == table.sample().size()
        && SamplingGrid.of(times).isPresent();
  }

  /** Any valid reading of a time. */
  private static OptionalLong roughly(String text) {
    DateText date = DateText.parse(text);
    return date == null
        ? parse(text)
        : OptionalLong.of(date.millis(date.days().values().iterator().next(), ZoneOffset.UTC));
  }

  /** A time for output: as written if that is ISO 8601 or Unix time, otherwise as it was read. */
  String label(Row row, long millis) {
    return STANDARD.matcher(text(row)).matches()
        ? text(row)
        : LABEL.format(Instant.ofEpochMilli(millis).atZone(table.hints().zone()));
  }

  private String text(Row row) {
    return split ? row.cell(column) + " " + row.cell(column + 1) : row.cell(column);
  }

  private long millis(Row row, String text) throws IOException {
    ZoneId zone = table.hints().zone();
    DateText date =
        DateText.parse(
            text.length() == 8 && !relative
                ? COMPACT_DAY.matcher(text).replaceFirst("$1-$2-$3")
                : text);
    if (date != null) {
      return date.millis(day(row, date), zone);
    }
    double number = number(text);
    if (serial && number > SERIAL_OF_1970 && number < SERIAL_OF_2100) {
      long seconds = Math.round((number - SERIAL_OF_1970) * 86_400);
      return LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC)
          .atZone(zone)
          .toInstant()
          .toEpochMilli();
    }
    if (!serial && number >= (relative ? 0 : EPOCH_MIN) && number < 1e9 * SECONDS_MAX) {
      return epochMillis(number);
    }
    throw table.error(
        row,
        column,
        (split ? "with the next cell " : "")
            + "is not a time; write it as 2026-03-14T15:09:26Z, or see --time-column");
  }

  private static long epochMillis(double number) {
    double seconds = number;
    while (seconds >= SECONDS_MAX) {
      seconds /= 1000;
    }
    return Math.round(seconds * 1000);
  }

  /**
   * Every date rules out the orders it does not fit; later rows are consulted while several remain.
   */
  private LocalDate day(Row row, DateText date) throws IOException {
    narrow(row, date);
    for (int ahead = 0; isAmbiguous(date); ahead++) {
      Row later = table.peek(ahead);
      if (later == null && preferred != null && orders.contains(preferred)) {
        orders.retainAll(EnumSet.of(preferred));
        break;
      }
      if (later == null) {
        throw table.error(
            row,
            column,
            "is an ambiguous date; give --date-order "
                + orders.stream()
                    .map(order -> order.name().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(" or ")));
      }
      DateText other = DateText.parse(text(later));
      if (other != null) {
        narrow(later, other);
      }
    }
    return Objects.requireNonNull(date.days().get(orders.iterator().next()));
  }

  private boolean isAmbiguous(DateText date) {
    LocalDate one = date.days().get(orders.iterator().next());
    return orders.stream().anyMatch(order -> !Objects.equals(one, date.days().get(order)));
  }

  private void narrow(Row row, DateText date) throws InputException {
    orders.retainAll(date.days().keySet());
    if (orders.isEmpty()) {
      throw table.error(
          row,
          column,
          "has day and month in another order than the dates above it or --date-order");
    }
  }
}
