package io.starling.node.lua.library;

import io.starling.node.lua.vm.Parameters;
import org.luaj.vm2.LuaString;

/** Steps through the fields of a format of the library {@code struct}, with x86-64's sizes. */
final class StructFormat {
  private static final int INTEGER_BYTES_MAX = 32;

  private final Parameters in;
  private final LuaString text;
  private int at;
  private int alignment = 1;
  private boolean bigEndian;
  private char kind;
  private int size;

  StructFormat(Parameters in) {
    this.in = in;
    text = in.string(1);
  }

  /** Goes to the next field, if there is one. */
  boolean next() {
    while (at < text.length() && text.luaByte(at) != 0) {
      in.machine().budget().step(4);
      kind = (char) text.luaByte(at++);
      switch (kind) {
        case ' ' -> {}
        case '<', '>' -> bigEndian = kind == '>';
        case '!' -> readAlignment();
        default -> {
          size = readSize();
          return true;
        }
      }
    }
    return false;
  }

  char kind() {
    return kind;
  }

  /** In bytes; 0 if it depends on the data. */
  int size() {
    return size;
  }

  /** The bytes to skip before this field, if it would start at an offset. */
  int padding(long offset) {
    return size == 0 || kind == 'c' ? 0 : (int) (-offset & (Math.min(size, alignment) - 1));
  }

  /** The number of less significant bits in the field than those of one of its bytes. */
  int shift(int index) {
    return Byte.SIZE * (bigEndian ? size - 1 - index : index);
  }

  private void readAlignment() {
    alignment = readNumber(Long.BYTES);
    if (Integer.bitCount(alignment) != 1) {
      throw in.machine().error("alignment " + alignment + " is not a power of 2");
    }
  }

  private int readSize() {
    int bytes =
        switch (kind) {
          case 's' -> 0;
          case 'b', 'B', 'x' -> 1;
          case 'h', 'H' -> 2;
          case 'f' -> 4;
          case 'l', 'L', 'T', 'd' -> 8;
          case 'c' -> readNumber(1);
          case 'i', 'I' -> readNumber(4);
          default -> throw in.bad(1, "invalid format option '" + kind + "'");
        };
    if (kind != 'c' && bytes > INTEGER_BYTES_MAX) {
      throw in.machine()
          .error("integral size " + bytes + " is larger than limit of " + INTEGER_BYTES_MAX);
    }
    return bytes;
  }

  private int readNumber(int otherwise) {
    int start = at;
    long number = 0;
    while (at < text.length() && Character.isDigit(text.luaByte(at))) {
      in.machine().budget().step(1);
      number = number * 10 + text.luaByte(at++) - '0';
      if (number > Integer.MAX_VALUE) {
        throw in.machine().error("integral size overflow");
      }
    }
    return at == start ? otherwise : (int) number;
  }
}
