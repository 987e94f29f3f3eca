package io.starling.node.lua.vm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.argument.Doubles;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** Reads and writes numbers as C's strtod and printf do. LuaJ prints only seven digits. */
public final class Numbers {
  /** Significant digits of tostring and concatenation. */
  public static final int DIGITS = 14;

  /** Significant digits that identify any double. */
  public static final int DIGITS_EXACT = 17;

  /** So many digits fit a long, and ten to this power is a double. */
  private static final int PLAIN_LENGTH_MAX = 18;

  private static final Pattern NUMBER =
      Pattern.compile(
          "\\s*+([+-]?+)(?:((?:\\d++\\.?+\\d*+|\\.\\d++)(?:e[+-]?+\\d++)?+)"
              + "|(0x(?:[\\da-f]++\\.?+[\\da-f]*+|\\.[\\da-f]++))(p[+-]?+\\d++)?+"
              + "|(inf(?:inity)?+)|nan)\\s*+",
          Pattern.CASE_INSENSITIVE);

  private final Budget budget;

  Numbers(Budget budget) {
    this.budget = budget;
  }

  /** The number that a string spells, or nil. */
  public LuaValue parse(LuaString string) {
    budget.step(1 + string.m_length / 4);
    double plain = string.m_length <= PLAIN_LENGTH_MAX ? parsePlain(string) : Double.NaN;
    return Double.isNaN(plain) ? parseGeneral(string) : LuaValue.valueOf(plain);
  }

  /**
   * Digits with an optional minus sign and point; NaN for all else. A quotient of two doubles is
   * rounded correctly, so the result is exact if they are.
   */
  private static double parsePlain(LuaString string) {
    int start = string.m_length > 0 && string.luaByte(0) == '-' ? 1 : 0;
    long digits = 0;
    long divisor = 0;
    for (int at = start; at < string.m_length; at++) {
      int c = string.luaByte(at);
      if (c >= '0' && c <= '9') {
        digits = digits * 10 + c - '0';
        divisor *= 10;
      } else if (c == '.' && divisor == 0 && at > start) {
        divisor = 1;
      } else {
        return Double.NaN;
      }
    }
    if (start == string.m_length || (divisor > 0 && digits > 1L << 53)) {
      return Double.NaN;
    }
    return (double) (start == 0 ? digits : -digits) / (double) Math.max(1, divisor);
  }

  private LuaValue parseGeneral(LuaString string) {
    budget.step(30 + 2L * string.m_length);
    budget.cover(2L * string.m_length);
    Matcher parts = NUMBER.matcher(Strings.text(string));
    if (!parts.matches()) {
      return LuaValue.NIL;
    }
    double magnitude;
    if (parts.group(2) != null) {
      magnitude = Double.parseDouble(parts.group(2));
    } else if (parts.group(3) != null) {
      magnitude =
          Double.parseDouble(parts.group(3) + Objects.requireNonNullElse(parts.group(4), "p0"));
    } else {
      magnitude = parts.group(5) != null ? Double.POSITIVE_INFINITY : Double.NaN;
    }
    return LuaValue.valueOf(parts.group(1).equals("-") ? -magnitude : magnitude);
  }

  /** As a cast in C on x86-64: what does not fit becomes the least value. */
  public static long truncate(double value) {
    return value < 0x1p63 ? (long) value : Long.MIN_VALUE;
  }

  /** The 64 bits of a number that may be signed or unsigned. */
  public static long bits(double value) {
    return value < 0x1p63 ? (long) value : (long) (value - 0x1p64);
  }

  public static double unsigned(long bits) {
    return bits >= 0 ? (double) bits : 2.0 * (double) ((bits >>> 1) | (bits & 1));
  }

  /** The conversion {@code %g}. */
  public String general(double value, int digits) {
    return new String(generalBytes(value, digits), ISO_8859_1);
  }

  public byte[] generalBytes(double value, int digits) {
    if (Math.abs(value) < 1e14 && value == Math.rint(value) && digits >= DIGITS) {
      budget.step(2);
    } else {
      chargeConversion(value, digits);
    }
    return Doubles.format(value, digits);
  }

  /** The conversion {@code %#g}, which keeps trailing zeros. */
  public String generalPadded(double value, int digits) {
    int exponent = Double.isFinite(value) ? exponent(round(value, digits)) : 0;
    return exponent < -4 || exponent >= digits
        ? scientific(value, digits - 1)
        : fixed(value, digits - 1 - exponent);
  }

  /** The conversion {@code %e}. */
  public String scientific(double value, int decimals) {
    return Double.isFinite(value)
        ? withExponent(round(value, decimals + 1), decimals)
        : general(value, DIGITS);
  }

  /** The conversion {@code %f}. */
  public String fixed(double value, int decimals) {
    if (!Double.isFinite(value)) {
      return general(value, DIGITS);
    }
    BigDecimal rounded =
        exact(Math.abs(value), decimals).setScale(decimals, RoundingMode.HALF_EVEN);
    return (value < 0 ? "-" : "") + rounded.toPlainString();
  }

  private BigDecimal round(double value, int digits) {
    return exact(value, digits).round(new MathContext(digits, RoundingMode.HALF_EVEN));
  }

  private BigDecimal exact(double value, int digits) {
    chargeConversion(value, digits);
    return new BigDecimal(value);
  }

  private void chargeConversion(double value, int digits) {
    budget.step(20 + 3L * digits + (value == 0 ? 0 : Math.abs(Math.getExponent(value))));
  }

  private static String withExponent(BigDecimal number, int decimals) {
    int exponent = exponent(number);
    return number.scaleByPowerOfTen(-exponent).setScale(decimals).toPlainString()
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }

  private static int exponent(BigDecimal number) {
    return number.precision() - number.scale() - 1;
  }
}
