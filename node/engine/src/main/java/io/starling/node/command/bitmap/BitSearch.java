package io.starling.node.command.bitmap;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.string.StringValue;
import io.starling.storage.entry.Key;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** Counts and finds bits in a range. The holes of a sparse string are skipped. */
final class BitSearch {
  private static final int WORDS_PER_BLOCK = Bits.BLOCK_BYTES / Long.BYTES;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

  /** Bit offsets, both inclusive. */
  private record Range(long first, long last) {
    /** Negative positions count from the end. */
    static Range of(StringValue value, long start, long end, int unitBits) {
      long units = (long) value.length() * Byte.SIZE / unitBits;
      long from = Math.clamp(start < 0 ? start + units : start, 0, units);
      long to = Math.min(Math.max(0, end < 0 ? end + units : end), units - 1);
      return new Range(from * unitBits, (to + 1) * unitBits - 1);
    }

    /** Clears the bits outside the range in the word that starts at an offset. */
    long mask(long word, long offset) {
      return word
          & (-1L >>> Math.max(0, first - offset))
          & (-1L << Math.max(0, offset + Long.SIZE - 1 - last));
    }

    /** Whole words from an offset in the range on. */
    byte[] block(StringValue value, long offset) {
      int words = (int) Math.min(WORDS_PER_BLOCK, (last - offset) / Long.SIZE + 1);
      return value.read(Bits.byteOf(offset), words * Long.BYTES);
    }
  }

  private BitSearch() {}

  static Reply bitcount(SegmentView view, List<byte[]> arguments) {
    StringValue value = StringValue.lookUpRanges(view, Key.of(arguments.get(1)));
    if (!value.exists() || arguments.size() == 2) {
      return Reply.number(count(value, Range.of(value, 0, -1, 1)));
    }
    if (arguments.size() == 3 || arguments.size() > 5) {
      throw RefusedException.syntaxError();
    }
    long start = Integers.parse(arguments.get(2));
    long end = Integers.parse(arguments.get(3));
    if (start < 0 && start > end) {
      return Reply.number(0);
    }
    return Reply.number(count(value, Range.of(value, start, end, unitBits(arguments, 4))));
  }

  static Reply bitpos(SegmentView view, List<byte[]> arguments) {
    long bit = Integers.parse(arguments.get(2));
    if (bit != 0 && bit != 1) {
      throw new RefusedException("The bit argument must be 1 or 0.");
    }
    StringValue value = StringValue.lookUpRanges(view, Key.of(arguments.get(1)));
    if (!value.exists()) {
      return Reply.number(bit == 1 ? -1 : 0);
    }
    if (arguments.size() > 6) {
      throw RefusedException.syntaxError();
    }
    long start = arguments.size() > 3 ? Integers.parse(arguments.get(3)) : 0;
    int unitBits = unitBits(arguments, 5);
    boolean hasEnd = arguments.size() > 4;
    Range range = Range.of(value, start, hasEnd ? Integers.parse(arguments.get(4)) : -1, unitBits);
    if (range.first() > range.last()) {
      return Reply.number(-1);
    }
    long found = find(value, range, bit == 1);
    // Without an end, the string counts as followed by zeros.
    return Reply.number(found < 0 && bit == 0 && !hasEnd ? range.last() + 1 : found);
  }

  private static int unitBits(List<byte[]> arguments, int index) {
    if (index >= arguments.size() || Ascii.spells(arguments.get(index), "byte")) {
      return Byte.SIZE;
    }
    if (Ascii.spells(arguments.get(index), "bit")) {
      return 1;
    }
    throw RefusedException.syntaxError();
  }

  private static long count(StringValue value, Range range) {
    long ones = 0;
    long at = skipHole(value, range.first());
    while (at <= range.last()) {
      byte[] bytes = range.block(value, at);
      ByteBuffer block = ByteBuffer.wrap(bytes);
      int lastByte = block.capacity() - Long.BYTES;
      long lastAt = at + (long) lastByte * Byte.SIZE;
      ones += Long.bitCount(range.mask(block.getLong(0), at));
      if (lastByte > 0) {
        ones += onesIn(bytes, Long.BYTES, lastByte);
        ones += Long.bitCount(range.mask(block.getLong(lastByte), lastAt));
      }
      at = skipHole(value, lastAt + Long.SIZE);
    }
    return ones;
  }

  private static int onesIn(byte[] bytes, int from, int end) {
    int ones = 0;
    for (int i = from; i < end; i += Long.BYTES) {
      ones += Long.bitCount((long) WORDS.get(bytes, i));
    }
    return ones;
  }

  private static long find(StringValue value, Range range, boolean one) {
    long at = range.first() - range.first() % Byte.SIZE;
    while (at <= range.last()) {
      ByteBuffer block = ByteBuffer.wrap(range.block(value, at));
      for (; block.hasRemaining(); at += Long.SIZE) {
        long matches = range.mask(one ? block.getLong() : ~block.getLong(), at);
        if (matches != 0) {
          return at + Long.numberOfLeadingZeros(matches);
        }
      }
      at = one ? skipHole(value, at) : at;
    }
    return -1;
  }

  private static long skipHole(StringValue value, long offset) {
    return (long) value.skipHole(Bits.byteOf(offset)) * Byte.SIZE;
  }
}
