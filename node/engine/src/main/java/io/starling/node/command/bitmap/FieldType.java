package io.starling.node.command.bitmap;

import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import java.util.Arrays;
import java.util.OptionalLong;

/** An integer type of BITFIELD, such as {@code i5} or {@code u32}. */
record FieldType(boolean signed, int width) {
  private static final String INVALID =
      "Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.";

  /** What becomes of a number that does not fit. */
  enum Overflow {
    WRAP,
    SAT,
    FAIL;

    static Overflow parse(byte[] name) {
      for (Overflow overflow : values()) {
        if (Ascii.spells(name, overflow.name())) {
          return overflow;
        }
      }
      throw new RefusedException("Invalid OVERFLOW type specified");
    }
  }

  static FieldType parse(byte[] text) {
    if (text.length == 0 || (text[0] != 'i' && text[0] != 'u')) {
      throw new RefusedException(INVALID);
    }
    boolean signed = text[0] == 'i';
    return new FieldType(
        signed,
        (int) Integers.parse(afterPrefix(text), 1, signed ? Long.SIZE : Long.SIZE - 1, INVALID));
  }

  /** An offset in bits, or after {@code #} in fields of this type. */
  long parseOffset(byte[] text) {
    return text.length > 0 && text[0] == '#'
        ? Bits.parseOffset(afterPrefix(text), width)
        : Bits.parseOffset(text, 1);
  }

  /** The number that the lowest bits stand for. */
  long wrap(long bits) {
    int unused = Long.SIZE - width;
    return signed ? (bits << unused) >> unused : (bits << unused) >>> unused;
  }

  /** What SET stores; empty if it fails. To an unsigned type a negative number is too high. */
  OptionalLong fit(long number, Overflow overflow) {
    return wrap(number) == number
        ? OptionalLong.of(number)
        : overflowed(number, !signed || number > 0, overflow);
  }

  /** What INCRBY stores; empty if it fails. */
  OptionalLong add(long old, long amount, Overflow overflow) {
    long sum = old + amount;
    boolean fits = wrap(sum) == sum && (sum < old) == (amount < 0);
    return fits ? OptionalLong.of(sum) : overflowed(sum, amount > 0, overflow);
  }

  private OptionalLong overflowed(long bits, boolean tooHigh, Overflow overflow) {
    long min = signed ? -1L << (width - 1) : 0;
    return switch (overflow) {
      case WRAP -> OptionalLong.of(wrap(bits));
      case SAT -> OptionalLong.of(tooHigh ? wrap(~min) : min);
      case FAIL -> OptionalLong.empty();
    };
  }

  private static byte[] afterPrefix(byte[] text) {
    return Arrays.copyOfRange(text, 1, text.length);
  }
}
