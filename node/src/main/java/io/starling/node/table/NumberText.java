package io.starling.node.table;

import io.starling.node.table.TableHints.DecimalMark;
import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A number under both conventions; NaN under one that it does not fit.
 *
 * @param point read with a decimal point, as in 1,234.5
 * @param comma read with a decimal comma, as in 1.234,5
 */
record NumberText(double point, double comma, Unit unit) {
  private static final int LENGTH_MAX = 400;
  private static final Pattern PARTS =
      Pattern.compile("([-+]?)([\\d.,][\\d.,' _]*+)((?:[eE][-+]?\\d{1,3})?)(\\D*)");
  private static final Pattern POINT = digits('.', ',');
  private static final Pattern COMMA = digits(',', '.');

  /** Groups have three digits, or two before the last group, as in India. */
  private static Pattern digits(char decimal, char group) {
    return Pattern.compile(
        "(\\d+|[1-9]\\d{0,2}([G' _])(\\d{3}\\2)*\\d{3}|[1-9]\\d?([G]\\d\\d)+[G]\\d{3})([D]\\d*)?|[D]\\d+"
            .replace('G', group)
            .replace('D', decimal));
  }

  /** Null if the cell is not a number. */
  static @Nullable NumberText parse(String cell) {
    if (cell.length() > LENGTH_MAX) {
      return null;
    }
    if (isInteger(cell)) {
      double value = (double) Long.parseLong(cell);
      return new NumberText(value, value, Unit.NONE);
    }
    Matcher parts =
        PARTS.matcher(
            Normalizer.normalize(cell, Normalizer.Form.NFKC).replace('−', '-').replace('’', '\''));
    Unit unit = parts.matches() ? Unit.of(parts.group(4).replace(" ", "")) : null;
    if (unit == null) {
      return null;
    }
    double point = read(parts, POINT, '.');
    double comma = read(parts, COMMA, ',');
    return Double.isNaN(point) && Double.isNaN(comma) ? null : new NumberText(point, comma, unit);
  }

  /** Whether the cell is 1 to 18 ASCII digits. */
  static boolean isInteger(String cell) {
    for (int i = 0; i < cell.length(); i++) {
      if (cell.charAt(i) < '0' || cell.charAt(i) > '9') {
        return false;
      }
    }
    return !cell.isEmpty() && cell.length() <= 18;
  }

  private static double read(Matcher parts, Pattern convention, char decimal) {
    String digits = parts.group(2).strip();
    if (!convention.matcher(digits).matches()) {
      return Double.NaN;
    }
    StringBuilder plain = new StringBuilder(parts.group(1));
    for (int i = 0; i < digits.length(); i++) {
      char c = digits.charAt(i);
      if (c == decimal || Character.isDigit(c)) {
        plain.append(c == decimal ? '.' : c);
      }
    }
    double value = Double.parseDouble(plain + parts.group(3));
    return Double.isFinite(value) ? value : Double.NaN;
  }

  /** The only convention that fits; null if both do. */
  @Nullable DecimalMark evidence() {
    if (Double.isNaN(point)) {
      return DecimalMark.COMMA;
    }
    return Double.isNaN(comma) ? DecimalMark.POINT : null;
  }
}
