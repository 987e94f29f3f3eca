package io.starling.storage.entry;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.jspecify.annotations.Nullable;

/**
 * The value of an entry with {@link EntryHeader#isCompressed}, little-endian:
 *
 * <pre>
 * LZ4 blocks | padding (0 or 1) | end offset of each block (4 each) | length of the string (4)
 * </pre>
 *
 * Each block holds 32 KiB of the string, so a range costs only its blocks. The padding makes the
 * stored length odd exactly if the string is {@linkplain EntryHeader#hasLargeValue large}, which a
 * header so tells without the value.
 */
public final class CompressedString {
  /** Of one byte, the offset of its block, and the length. */
  public static final int STORED_BYTES_MIN = 1 + 2 * Integer.BYTES;

  private static final int BLOCK_BYTES = 32 << 10;
  private static final int TRAILER_BYTES_MAX =
      (Entry.VALUE_LENGTH_MAX / BLOCK_BYTES + 1) * Integer.BYTES;
  private static final LZ4Compressor COMPRESSOR = LZ4Factory.fastestInstance().fastCompressor();
  private static final LZ4SafeDecompressor DECOMPRESSOR =
      LZ4Factory.fastestInstance().safeDecompressor();
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private CompressedString() {}

  /** Reads parts of a stored value. */
  @FunctionalInterface
  public interface Ranges {
    /** The bytes from one offset to before another. */
    byte[] read(int from, int to);
  }

  /**
   * Compresses a string that is not empty.
   *
   * @return null if that takes more than {@code storedBytesMax}
   */
  static byte @Nullable [] compress(byte[] array, int offset, int length, int storedBytesMax) {
    int[] ends = new int[Math.ceilDiv(length, BLOCK_BYTES)];
    int trailerBytes = (ends.length + 1) * Integer.BYTES;
    int room = COMPRESSOR.maxCompressedLength(Math.min(length, BLOCK_BYTES));
    byte[] blocks = new byte[Math.min(storedBytesMax, (ends.length - 1) * room) + room];
    int end = 0;
    for (int block = 0; block < ends.length; block++) {
      int start = block * BLOCK_BYTES;
      int count = Math.min(BLOCK_BYTES, length - start);
      end += COMPRESSOR.compress(array, offset + start, count, blocks, end, room);
      ends[block] = end;
      if (end + 1 + trailerBytes > storedBytesMax) {
        return null;
      }
    }
    int padding = (end + (length > EntryHeader.SMALL_VALUE_BYTES_MAX ? 1 : 0)) % 2;
    byte[] stored = new byte[end + padding + trailerBytes];
    System.arraycopy(blocks, 0, stored, 0, end);
    for (int block = 0; block < ends.length; block++) {
      INT.set(stored, end + padding + block * Integer.BYTES, ends[block]);
    }
    INT.set(stored, stored.length - Integer.BYTES, length);
    return stored;
  }

  /** The entry as clients see it; itself unless it is compressed. It keeps the stored hash. */
  public static Entry expand(Entry entry) {
    EntryHeader header = entry.header();
    if (!header.isCompressed()) {
      return entry;
    }
    byte[] string = expand(entry.value());
    int flags = header.flags() & ~EntryHeader.COMPRESSED;
    return new Entry(
        new EntryHeader(
            header.version(), header.expireAtMillis(), flags, string.length, header.valueHash()),
        string);
  }

  /** The string that a stored value holds. */
  public static byte[] expand(byte[] stored) {
    byte[] string = new byte[length(stored)];
    int blocks = Math.ceilDiv(string.length, BLOCK_BYTES);
    int table = stored.length - (blocks + 1) * Integer.BYTES;
    int start = 0;
    for (int block = 0; block < blocks; block++) {
      int end = intAt(stored, table + block * Integer.BYTES);
      expandBlock(stored, start, end, string, block * BLOCK_BYTES);
      start = end;
    }
    return string;
  }

  /** The length of the string, from its stored value or the end of that. */
  public static int length(byte[] stored) {
    return intAt(stored, stored.length - Integer.BYTES);
  }

  /** The length of the string, from the last bytes of its stored value. */
  public static int length(Ranges stored, int storedLength) {
    return length(stored.read(storedLength - Integer.BYTES, storedLength));
  }

  /** The bytes of the string from one offset to before another, which it must have. */
  public static byte[] range(Ranges stored, int storedLength, int from, int to) {
    if (from == to) {
      return new byte[0];
    }
    int tailStart = storedLength <= BLOCK_BYTES ? 0 : storedLength - TRAILER_BYTES_MAX;
    byte[] tail = stored.read(tailStart, storedLength);
    int length = length(tail);
    int table = tail.length - (Math.ceilDiv(length, BLOCK_BYTES) + 1) * Integer.BYTES;
    int first = from / BLOCK_BYTES;
    int last = (to - 1) / BLOCK_BYTES;
    int start = first == 0 ? 0 : intAt(tail, table + (first - 1) * Integer.BYTES);
    int base = tailStart == 0 ? 0 : start;
    byte[] blocks =
        tailStart == 0 ? tail : stored.read(start, intAt(tail, table + last * Integer.BYTES));
    int skipped = first * BLOCK_BYTES;
    byte[] part = new byte[Math.min(length, (last + 1) * BLOCK_BYTES) - skipped];
    for (int block = first; block <= last; block++) {
      int end = intAt(tail, table + block * Integer.BYTES);
      expandBlock(blocks, start - base, end - base, part, block * BLOCK_BYTES - skipped);
      start = end;
    }
    return Arrays.copyOfRange(part, from - skipped, to - skipped);
  }

  private static void expandBlock(byte[] blocks, int start, int end, byte[] into, int at) {
    int expected = Math.min(BLOCK_BYTES, into.length - at);
    int count = DECOMPRESSOR.decompress(blocks, start, end - start, into, at, expected);
    if (count != expected) {
      throw new IllegalStateException("a block has " + count + " bytes instead of " + expected);
    }
  }

  private static int intAt(byte[] bytes, int offset) {
    return (int) INT.get(bytes, offset);
  }
}
