package io.starling.node.command.stream.value;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Unsigned numbers as bytes that sort as the numbers do. A number up to 247 is one byte; a larger
 * one is 247 plus its length, then its bytes from the top.
 */
final class SortableNumbers {
  private static final int DIRECT_MAX = 255 - Long.BYTES;

  private SortableNumbers() {}

  static byte[] encode(long... numbers) {
    ByteBuffer out = ByteBuffer.allocate(numbers.length * (1 + Long.BYTES));
    for (long number : numbers) {
      if (number >= 0 && number <= DIRECT_MAX) {
        out.put((byte) number);
        continue;
      }
      int length = Long.BYTES - Long.numberOfLeadingZeros(number) / Byte.SIZE;
      out.put((byte) (DIRECT_MAX + length));
      for (int i = length - 1; i >= 0; i--) {
        out.put((byte) (number >>> (i * Byte.SIZE)));
      }
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  static long read(ByteBuffer in) {
    int first = Byte.toUnsignedInt(in.get());
    long number = first <= DIRECT_MAX ? first : 0;
    for (int i = DIRECT_MAX; i < first; i++) {
      number = (number << Byte.SIZE) | Byte.toUnsignedInt(in.get());
    }
    return number;
  }
}
