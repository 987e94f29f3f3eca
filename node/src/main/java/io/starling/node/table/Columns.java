package io.starling.node.table;

import io.starling.node.input.InputException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Detects which columns of a table hold the time, a step counter and the values. */
public final class Columns {
  /** No such column. */
  public static final int NONE = -1;

  private static final int EXAMINED_MAX = 4096;
  private static final double EPOCH_OF_2001 = 1e9;
  private static final Pattern DATE_LIKE =
      Pattern.compile(
          ".{0,30}\\b(19|20)\\d\\d\\D.{0,20}\\d:\\d\\d.*|\\d{1,4}[-/]\\d\\d?[-/]\\d{2,4}");

  private final Table table;
  private final List<Integer> free;

  /** Chooses among all columns but those that the user has given a role. */
  public Columns(Table table, List<Integer> taken) {
    this.table = table;
    this.free =
        new ArrayList<>(IntStream.range(0, Math.min(table.width(), EXAMINED_MAX)).boxed().toList());
    free.removeAll(taken);
  }

  /** Takes the column with points in time; null if there is none. */
  public @Nullable TimeColumn time() throws InputException {
    String given = table.hints().timeColumn();
    int index = given == null ? detectTime() : given.equals("none") ? NONE : table.column(given);
    if (index == NONE || (table.kind(index) == CellKind.NUMBER && !isNumericTime(index))) {
      return null;
    }
    return time(index);
  }

  /** Takes this column for the time. */
  public TimeColumn time(int index) {
    TimeColumn time = new TimeColumn(table, index);
    free.removeIf(time::covers);
    return time;
  }

  private int detectTime() {
    if (table.width() == 1) {
      return NONE;
    }
    int index = first(i -> (isTimeName(i) && isNumericTime(i)) || isDate(i));
    if (index == NONE) {
      index =
          first(i ->
              table.mostly(i, TimeColumn::isEpoch)
                  && (isMonotonic(i)
                      || (i == 0 && Arrays.stream(numbers(i)).allMatch(n -> n >= EPOCH_OF_2001))));
    }
    // Times that cannot be read must end in an error, not in a series without times.
    return index != NONE
        ? index
        : first(i ->
            table.kind(i) == CellKind.TEXT
                && (ColumnName.TIME.matches(table.name(i))
                    || table.mostly(i, DATE_LIKE.asMatchPredicate())));
  }

  private boolean isDate(int column) {
    return table.kind(column) == CellKind.DATE
        || (column == 0 && table.header().isEmpty() && table.mostly(column, TimeColumn::isEpoch));
  }

  private boolean isNumericTime(int column) {
    return table.mostly(column, TimeColumn::isEpoch)
        || TimeColumn.isCompact(table, column)
        || TimeColumn.isSerial(table, column);
  }

  /**
   * Takes the column that numbers the steps of a table without times.
   *
   * @param keyed whether several rows belong to one step
   * @param valueNamed whether the value column is taken already
   */
  int counter(boolean keyed, boolean valueNamed) throws InputException {
    String given = table.hints().timeColumn();
    if ("none".equals(given)
        || (given == null
            && !valueNamed
            && free.stream().filter(i -> table.kind(i) == CellKind.NUMBER).limit(2).count() < 2)) {
      return NONE;
    }
    IntPredicate whole = i -> table.mostly(i, NumberText::isInteger);
    int index =
        given != null
            ? table.column(given)
            : first(
                i -> isTimeName(i) && whole.test(i) && (keyed || isMonotonic(i) || isDistinct(i)));
    if (index == NONE) {
      int leading = first(whole);
      index =
          leading != NONE && (keyed || (isMonotonic(leading) && isDistinct(leading)))
              ? leading
              : NONE;
    }
    free.remove(Integer.valueOf(index));
    return index;
  }

  /** The columns without a role. Row numbers and further times are left out, if others remain. */
  public List<Integer> remaining() {
    List<Integer> content = free.stream().filter(i -> !isTimeName(i) && !isIndex(i)).toList();
    return content.isEmpty() ? List.copyOf(free) : content;
  }

  /** The first column of numbers. The user is told if there was a choice. */
  int value() throws InputException {
    List<Integer> candidates =
        remaining().stream()
            .filter(i -> table.kind(i) != CellKind.DATE && !isUnnamedIndex(i))
            .toList();
    if (candidates.isEmpty()) {
      throw table.error("there is no column of values beside the times");
    }
    int chosen =
        candidates.stream()
            .filter(i -> table.kind(i) == CellKind.NUMBER)
            .findFirst()
            .or(() ->
                candidates.stream()
                    .filter(i ->
                        table.kind(i) == CellKind.MISSING && !table.name(i).startsWith("column "))
                    .findFirst())
            .orElse(candidates.getFirst());
    List<Integer> others =
        candidates.stream()
            .filter(i -> i != chosen && (i < chosen || table.kind(i) == CellKind.NUMBER))
            .toList();
    if (!others.isEmpty()) {
      table.warn(
          "using "
              + Table.quoted(table.name(chosen))
              + "; --column selects another: "
              + table.names(others));
    }
    return chosen;
  }

  private boolean isTimeName(int column) {
    return ColumnName.TIME.matches(table.name(column))
        || ColumnName.STEP.matches(table.name(column));
  }

  private boolean isUnnamedIndex(int column) {
    return column == 0 && table.header().size() > 1 && table.header().getFirst().isEmpty();
  }

  private boolean isIndex(int column) {
    if (isUnnamedIndex(column)) {
      return true;
    }
    if (!table.header().isEmpty()
        && column < 2
        && free.contains(0)
        && ColumnName.INDEX.matches(table.name(column))) {
      return table.kind(column) == CellKind.NUMBER;
    }
    double[] numbers = column == 0 ? numbers(column) : new double[0];
    return numbers.length > 2
        && !ColumnName.COUNT.matches(table.name(column))
        && IntStream.range(1, numbers.length).allMatch(i -> numbers[i] == numbers[i - 1] + 1);
  }

  private boolean isMonotonic(int column) {
    double[] numbers = numbers(column);
    return IntStream.range(1, numbers.length)
            .mapToDouble(i -> Math.signum(numbers[i] - numbers[i - 1]))
            .filter(sign -> sign != 0)
            .distinct()
            .count()
        <= 1;
  }

  private boolean isDistinct(int column) {
    double[] numbers = numbers(column);
    return Arrays.stream(numbers).distinct().count() == numbers.length;
  }

  private double[] numbers(int column) {
    return table.sample().stream()
        .mapToDouble(row -> TimeColumn.number(row.cell(column)))
        .filter(Double::isFinite)
        .toArray();
  }

  private int first(IntPredicate test) {
    return free.stream().filter(test::test).findFirst().orElse(NONE);
  }
}
