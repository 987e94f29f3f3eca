package io.starling.node.lua.library;

import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Numbers;
import io.starling.node.lua.vm.Output;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.Strings;
import java.util.Locale;
import org.luaj.vm2.LuaString;

/** One call of string.format. Java's formatter rounds differently from C's, and has another %g. */
final class StringFormat {
  private static final String FLAGS = "-+ #0";

  private final Parameters in;
  private final Machine machine;
  private final LuaString format;
  private final Output out;
  private int at;
  private int argument = 1;
  private int flags;
  private int width;
  private int precision;

  StringFormat(Parameters in) {
    this.in = in;
    machine = in.machine();
    format = in.string(1);
    out = new Output(machine.budget());
  }

  LuaString format() {
    while (at < format.length()) {
      machine.budget().visit(at);
      int c = format.luaByte(at++);
      if (c != '%' || accept('%')) {
        out.write(c);
      } else {
        machine.budget().step(20);
        in.check(++argument <= in.count(), argument, "no value");
        readModifiers();
        convert((char) peek());
        at++;
      }
    }
    return out.finish();
  }

  private void readModifiers() {
    flags = 0;
    int start = at;
    for (; FLAGS.indexOf(peek()) >= 0; at++) {
      flags |= 1 << FLAGS.indexOf(peek());
    }
    if (at - start > FLAGS.length()) {
      throw machine.error("invalid format (repeated flags)");
    }
    width = readNumber();
    precision = accept('.') ? readNumber() : -1;
  }

  private int readNumber() {
    int number = 0;
    for (int digits = 0; Character.isDigit(peek()); digits++) {
      if (digits == 2) {
        throw machine.error("invalid format (width or precision too long)");
      }
      number = number * 10 + format.luaByte(at++) - '0';
    }
    return number;
  }

  private void convert(char conversion) {
    switch (conversion) {
      case 'd', 'i' -> {
        long value = Numbers.truncate(in.number(argument));
        integer(sign(value < 0), Long.toUnsignedString(value < 0 ? -value : value));
      }
      case 'u' -> integer("", Long.toUnsignedString(bits()));
      case 'o' -> integer("", prefix("0") + Long.toOctalString(bits()));
      case 'x' -> integer(prefix("0x"), Long.toHexString(bits()));
      case 'X' -> integer(prefix("0X"), Long.toHexString(bits()).toUpperCase(Locale.ROOT));
      case 'e', 'E', 'f', 'g', 'G' -> floating(conversion, in.number(argument));
      case 'c' -> pad("", untilZero(Character.toString(in.integer(argument) & 0xff)), false);
      case 's' -> string(in.string(argument));
      case 'q' -> quoted(in.string(argument));
      default ->
          throw machine.error(
              "invalid option '%" + untilZero(String.valueOf(conversion)) + "' to 'format'");
    }
  }

  private long bits() {
    return Numbers.bits(in.number(argument));
  }

  private String prefix(String radix) {
    return has('#') && bits() != 0 ? radix : "";
  }

  private String sign(boolean negative) {
    return negative ? "-" : has('+') ? "+" : has(' ') ? " " : "";
  }

  private void integer(String prefix, String digits) {
    String shown = precision == 0 && digits.equals("0") ? "" : digits;
    pad(prefix, "0".repeat(Math.max(0, precision - shown.length())) + shown, precision < 0);
  }

  private void floating(char conversion, double value) {
    int digits = precision < 0 ? 6 : precision;
    String text =
        switch (conversion) {
          case 'f' -> machine.numbers().fixed(Math.abs(value), digits);
          case 'e', 'E' -> machine.numbers().scientific(Math.abs(value), digits);
          default ->
              has('#')
                  ? machine.numbers().generalPadded(Math.abs(value), Math.max(1, digits))
                  : machine.numbers().general(Math.abs(value), digits);
        };
    if (has('#') && Double.isFinite(value) && !text.contains(".")) {
      text = text.contains("e") ? text.replace("e", ".e") : text + ".";
    }
    pad(
        sign(value < 0),
        Character.isUpperCase(conversion) ? text.toUpperCase(Locale.ROOT) : text,
        Double.isFinite(value));
  }

  /** Lua passes short strings through sprintf, which ends them at a zero byte. */
  private void string(LuaString string) {
    if (precision < 0 && string.length() >= 100) {
      out.append(string);
    } else {
      String text = untilZero(Strings.excerpt(string));
      pad(
          "",
          precision >= 0 && precision < text.length() ? text.substring(0, precision) : text,
          false);
    }
  }

  private static String untilZero(String text) {
    int zero = text.indexOf(0);
    return zero < 0 ? text : text.substring(0, zero);
  }

  private void quoted(LuaString string) {
    out.write('"');
    for (int i = 0; i < string.length(); i++) {
      machine.budget().step(1);
      int c = string.luaByte(i);
      switch (c) {
        case '"', '\\', '\n' -> {
          out.write('\\');
          out.write(c);
        }
        case '\r' -> out.append("\\r");
        case 0 -> out.append("\\000");
        default -> out.write(c);
      }
    }
    out.write('"');
  }

  private void pad(String prefix, String text, boolean zerosAllowed) {
    int missing = Math.max(0, width - prefix.length() - text.length());
    if (has('-')) {
      out.append(prefix + text + " ".repeat(missing));
    } else if (has('0') && zerosAllowed) {
      out.append(prefix + "0".repeat(missing) + text);
    } else {
      out.append(" ".repeat(missing) + prefix + text);
    }
  }

  private boolean has(char flag) {
    return (flags & (1 << FLAGS.indexOf(flag))) != 0;
  }

  private int peek() {
    return at < format.length() ? format.luaByte(at) : 0;
  }

  private boolean accept(char expected) {
    boolean found = peek() == expected;
    at += found ? 1 : 0;
    return found;
  }
}
