package io.starling.node.table;

import io.starling.node.input.InputException;
import io.starling.node.table.TableHints.DecimalMark;
import java.io.IOException;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** Reads the numbers of a column, all with one decimal mark and in one unit. */
public final class NumberColumn {
  private final Table table;
  private final int column;
  private @Nullable DecimalMark mark;
  private @Nullable Unit unit;

  /** A reader of the column with this index, from 0. */
  public NumberColumn(Table table, int column) {
    this.table = table;
    this.column = column;
    this.mark = table.hints().decimal();
  }

  /** The number in the table's current row; NaN if the cell says that it is missing. */
  public double read(Row row) throws IOException {
    return read(row, column);
  }

  /** The same for another cell, where a series runs along a row. */
  public double read(Row row, int at) throws IOException {
    table.requireCell(row, at);
    NumberText number = NumberText.parse(row.cell(at));
    if (number == null) {
      if (CellKind.isMissing(row.cell(at))) {
        return Double.NaN;
      }
      throw table.error(row, at, "is not a number, or has an unknown unit");
    }
    if (mark == null && number.point() != number.comma()) {
      mark = number.evidence() != null ? number.evidence() : settle(row, at);
    }
    double value = mark == DecimalMark.COMMA ? number.comma() : number.point();
    if (Double.isNaN(value)) {
      throw table.error(
          row,
          at,
          "does not fit the decimal "
              + (mark == DecimalMark.COMMA ? "comma" : "point")
              + " of its column");
    }
    return value == 0 ? 0 : convert(value, number.unit(), row, at);
  }

  /** Returns a value that was read from this cell, unless it is negative or beyond any load. */
  public double requireLoad(double value, Row row, int at) throws InputException {
    if (value < 0 || value > Float.MAX_VALUE) {
      throw table.error(
          row, at, value < 0 ? "is negative, which a load cannot be" : "is too large for a load");
    }
    return value;
  }

  /** Decides a number such as 1,234 by the first later one that has a single reading. */
  private DecimalMark settle(Row row, int at) throws IOException {
    int ahead = 0;
    for (Row later = table.peek(0); later != null; later = table.peek(++ahead)) {
      NumberText number = NumberText.parse(later.cell(at));
      DecimalMark evidence = number == null ? null : number.evidence();
      if (evidence != null) {
        return evidence;
      }
    }
    if (!table.suggestsDecimalPoint()) {
      throw table.error(
          row,
          at,
          "may have a decimal mark or a thousands separator; give --decimal point or --decimal comma");
    }
    if (row.cell(at).contains(",")) {
      table.warn(
          "the comma in '"
              + row.cell(at)
              + "' is read as a thousands separator; otherwise give --decimal comma");
    }
    return DecimalMark.POINT;
  }

  private double convert(double value, Unit own, Row row, int at) throws IOException {
    if (unit == null) {
      unit = own.multiplier() ? own : smallest(own, at);
    }
    if (!own.dimension().equals(unit.dimension())) {
      throw table.error(row, at, "has a different kind of unit than the values above it");
    }
    double target = unit.multiplier() ? 1 : unit.factor();
    return own.factor() == target
        ? value
        : BigDecimal.valueOf(value).multiply(BigDecimal.valueOf(own.factor())).doubleValue()
            / target;
  }

  /** Unlike the first unit of a column, the smallest does not depend on the order of rows. */
  private Unit smallest(Unit first, int at) throws IOException {
    Unit smallest = first;
    int ahead = 0;
    for (Row later = table.peek(0); later != null; later = table.peek(++ahead)) {
      NumberText number = NumberText.parse(later.cell(at));
      if (number != null
          && number.point() != 0
          && number.unit().dimension().equals(first.dimension())
          && number.unit().factor() < smallest.factor()) {
        smallest = number.unit();
      }
    }
    table.warn("values of '" + table.name(at) + "' are read in " + smallest.symbol());
    return smallest;
  }
}
