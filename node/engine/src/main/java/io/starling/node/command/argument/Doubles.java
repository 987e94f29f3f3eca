package io.starling.node.command.argument;

import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Entry;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** 64-bit floating-point numbers as C's {@code strtod} reads and {@code printf} writes them. */
public final class Doubles {
  /** Enough significant digits to tell any two numbers apart. */
  private static final int FULL_PRECISION = 17;

  private static final int LONG_DIGITS = 18;
  private static final int FRACTION_BITS = 52;
  private static final int PLAIN_EXPONENT_MIN = -4;
  private static final long[] TENS = LongStream.iterate(1, n -> n * 10).limit(19).toArray();
  private static final long[] FIVES = LongStream.iterate(1, n -> n * 5).limit(28).toArray();
  private static final Pattern NUMBER =
      Pattern.compile(
          "[+-]?(?:(?<infinite>inf(?:inity)?)"
              + "|0x(?<hex>\\p{XDigit}++\\.?+\\p{XDigit}*+|\\.\\p{XDigit}++)(?<power>p[+-]?\\d++)?"
              + "|(?<decimal>\\d++\\.?+\\d*+|\\.\\d++)(?:e[+-]?\\d++)?)",
          Pattern.CASE_INSENSITIVE);

  private Doubles() {}

  /** Reads a score: decimal, hexadecimal or infinite, without spaces, overflow or underflow. */
  public static double parse(byte[] text) {
    return parse(text, "value is not a valid float");
  }

  /** Like {@link #parse(byte[])}, with the text of the error. */
  public static double parse(byte[] text, String refusal) {
    double value = parseShort(text, 0);
    return Double.isNaN(value) ? parseAny(text, 0, text.length, true, refusal) : value;
  }

  /**
   * Reads from an offset as Redis reads the bounds of a score range: spaces may lead, a zero byte
   * ends the text, an empty text is 0, and a number out of range becomes 0 or infinite.
   */
  public static double parseLenient(byte[] text, int from, String refusal) {
    double value = parseShort(text, from);
    if (!Double.isNaN(value)) {
      return value;
    }
    int start = from;
    while (start < text.length
        && (text[start] == ' ' || (text[start] >= '\t' && text[start] <= '\r'))) {
      start++;
    }
    int end = start;
    while (end < text.length && text[end] != 0) {
      end++;
    }
    return end == from ? 0 : parseAny(text, start, end, false, refusal);
  }

  /** Plain decimals that need only one rounding; NaN for any other text. */
  private static double parseShort(byte[] text, int from) {
    int start = from < text.length && text[from] == '-' ? from + 1 : from;
    if (start == text.length || text.length - start > LONG_DIGITS) {
      return Double.NaN;
    }
    long digits = 0;
    int decimals = 0;
    for (int i = start; i < text.length; i++) {
      if (text[i] >= '0' && text[i] <= '9') {
        digits = digits * 10 + (text[i] - '0');
      } else if (text[i] == '.' && decimals == 0 && i + 1 < text.length) {
        decimals = text.length - i - 1;
      } else {
        return Double.NaN;
      }
    }
    if (decimals > 0 && digits > 2L << FRACTION_BITS) {
      return Double.NaN;
    }
    double value = (double) digits / TENS[decimals];
    return start > from ? -value : value;
  }

  private static double parseAny(
      byte[] bytes, int from, int to, boolean checkRange, String refusal) {
    // Parsing copies the text several times.
    if (to - from > Entry.VALUE_LENGTH_MAX) {
      throw new RefusedException(refusal);
    }
    String text = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    Matcher parts = NUMBER.matcher(text);
    if (!parts.matches()) {
      throw new RefusedException(refusal);
    }
    if (parts.start("infinite") >= 0) {
      return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
    boolean hex = parts.start("hex") >= 0;
    double value = Double.parseDouble(hex && parts.start("power") < 0 ? text + "p0" : text);
    boolean underflows =
        value == 0 && parts.group(hex ? "hex" : "decimal").chars().anyMatch(digit -> digit > '0');
    if (checkRange && (underflows || Double.isInfinite(value))) {
      throw new RefusedException(refusal);
    }
    return value;
  }

  /** The work of reading a number, in units of about 100 ns. */
  public static int parseUnits(byte[] text) {
    return 5 + text.length / 16;
  }

  /** A double in RESP3 and a bulk string in RESP2. */
  public static Reply.Scalar reply(double value) {
    return new Reply.Scalar(Reply.Scalar.Kind.DOUBLE, format(value));
  }

  /** The work of formatting a number, in units of about 100 ns. Extreme exponents cost most. */
  public static int formatUnits(double value) {
    int exponent = value == 0 || !Double.isFinite(value) ? 0 : Math.abs(Math.getExponent(value));
    return exponent <= FRACTION_BITS ? 4 : 4 + exponent / 8;
  }

  /** As {@code %.17g}. */
  public static byte[] format(double value) {
    return format(value, FULL_PRECISION);
  }

  /** As {@code %.*g}, with at least one significant digit. Any NaN is {@code nan}. */
  public static byte[] format(double value, int precision) {
    String text = unsigned(Math.abs(value), Math.max(1, precision));
    return (Double.doubleToLongBits(value) < 0 ? "-" + text : text)
        .getBytes(StandardCharsets.US_ASCII);
  }

  private static String unsigned(double value, int precision) {
    if (!Double.isFinite(value)) {
      return Double.isNaN(value) ? "nan" : "inf";
    }
    if (value == Math.rint(value) && (long) value < TENS[Math.min(precision, LONG_DIGITS)]) {
      return Long.toString((long) value);
    }
    if (precision <= FULL_PRECISION) {
      int exponent = (int) Math.floor(Math.log10(value));
      long digits = scaled(value, precision - 1 - exponent);
      // Next to a power of ten the exponent may be off by one; the slow path decides there.
      if (digits > TENS[precision - 1] && digits < TENS[precision]) {
        return layOut(Long.toString(digits), exponent, precision);
      }
    }
    BigDecimal rounded = new BigDecimal(value, new MathContext(precision, RoundingMode.HALF_EVEN));
    return layOut(
        rounded.unscaledValue().toString(), rounded.precision() - rounded.scale() - 1, precision);
  }

  /** {@code value x 10^power}, rounded half to even; 0 if 128-bit arithmetic cannot tell. */
  private static long scaled(double value, int power) {
    int fractionBits = FRACTION_BITS - Math.getExponent(value);
    int shift = fractionBits - power;
    if (power < 0 || power >= FIVES.length || shift < 1 || shift >= Long.SIZE) {
      return 0;
    }
    long mantissa = (long) Math.scalb(value, fractionBits);
    long low = mantissa * FIVES[power];
    long whole =
        (Math.multiplyHigh(mantissa, FIVES[power]) << (Long.SIZE - shift)) | (low >>> shift);
    int toHalf = Long.compareUnsigned(low << (Long.SIZE - shift), Long.MIN_VALUE);
    return whole + (toHalf == 0 ? whole & 1 : toHalf > 0 ? 1 : 0);
  }

  private static String layOut(String digits, int exponent, int precision) {
    int length = digits.length();
    while (digits.charAt(length - 1) == '0') {
      length--;
    }
    boolean plain = exponent >= PLAIN_EXPONENT_MIN && exponent < precision;
    int point = plain ? exponent + 1 : 1;
    StringBuilder text = new StringBuilder(precision + 8);
    if (point <= 0) {
      text.append("0.").repeat('0', -point).append(digits, 0, length);
    } else if (point >= length) {
      text.append(digits, 0, length).repeat('0', point - length);
    } else {
      text.append(digits, 0, point).append('.').append(digits, point, length);
    }
    if (!plain) {
      text.append(exponent < 0 ? "e-" : "e+")
          .append(Math.abs(exponent) < 10 ? "0" : "")
          .append(Math.abs(exponent));
    }
    return text.toString();
  }
}
