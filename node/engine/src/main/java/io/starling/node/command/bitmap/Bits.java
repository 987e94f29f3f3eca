package io.starling.node.command.bitmap;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.string.StringValue;
import io.starling.storage.entry.Key;
import java.util.List;

/** Access to bits by their offset. */
final class Bits {
  /** Long ranges are processed in blocks of this size. */
  static final int BLOCK_BYTES = 4096;

  private static final long OFFSET_MAX = (long) StringValue.LENGTH_MAX * Byte.SIZE - 1;

  private Bits() {}

  static Reply getbit(SegmentView view, List<byte[]> arguments) {
    long offset = parseOffset(arguments.get(2), 1);
    return Reply.number(read(StringValue.lookUpRanges(view, Key.of(arguments.get(1))), offset, 1));
  }

  static Reply setbit(SegmentView view, List<byte[]> arguments) {
    long offset = parseOffset(arguments.get(2), 1);
    long bit = Integers.parse(arguments.get(3), 0, 1, "bit is not an integer or out of range");
    StringValue value = StringValue.open(view, Key.of(arguments.get(1)));
    long old = read(value, offset, 1);
    if (old != bit || byteOf(offset) >= value.length()) {
      write(value, offset, 1, bit);
      value.save("setbit");
    }
    return Reply.number(old);
  }

  /** Converts an offset in units of {@code unitBits} to one in bits. */
  static long parseOffset(byte[] text, int unitBits) {
    return unitBits
        * Integers.parse(
            text, 0, OFFSET_MAX / unitBits, "bit offset is not an integer or out of range");
  }

  static int byteOf(long offset) {
    return (int) (offset / Byte.SIZE);
  }

  /** Up to 64 bits as an unsigned number. */
  static long read(StringValue value, long offset, int width) {
    byte[] bytes = covering(value, offset, width);
    long bits = 0;
    for (int i = 0; i < width; i++) {
      long at = offset % Byte.SIZE + i;
      bits = (bits << 1) | ((bytes[byteOf(at)] & maskOf(at)) == 0 ? 0 : 1);
    }
    return bits;
  }

  /** Writes the lowest {@code width} bits of a number. */
  static void write(StringValue value, long offset, int width, long bits) {
    byte[] bytes = covering(value, offset, width);
    for (int i = 0; i < width; i++) {
      long at = offset % Byte.SIZE + i;
      boolean set = ((bits >>> (width - 1 - i)) & 1) != 0;
      byte old = bytes[byteOf(at)];
      bytes[byteOf(at)] = (byte) (set ? old | maskOf(at) : old & ~maskOf(at));
    }
    value.write(byteOf(offset), bytes);
  }

  private static byte[] covering(StringValue value, long offset, int width) {
    return value.read(byteOf(offset), byteOf(offset + width - 1) - byteOf(offset) + 1);
  }

  private static int maskOf(long offset) {
    return 0x80 >>> (offset % Byte.SIZE);
  }
}
