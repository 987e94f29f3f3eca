package io.starling.storage.id;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Redis Cluster's division of the keyspace: a key belongs to slot {@code CRC16(key) mod 16384}, or
 * to that of its hash tag, the first non-empty text between the first '{' and the next '}' (Redis
 * Cluster specification, "Hash tags"). The CRC is CRC-16/XMODEM.
 */
public final class HashSlot {
  /** Number of slots in every cluster. */
  public static final int COUNT = 16_384;

  /** At {@code 256 * n + b}: the CRC of byte b followed by n zeros, for four bytes a step. */
  private static final short[] CRC16 = crcTable();

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long LOW_BITS = 0x0101010101010101L;
  private static final long HIGH_BITS = LOW_BITS << 7;

  private HashSlot() {}

  /** The slot of a key, 0 to 16383. */
  public static int of(byte[] key) {
    return of(key, 0, key.length);
  }

  /** The same of a key in part of an array. */
  public static int of(byte[] bytes, int from, int to) {
    int open = indexOf(bytes, '{', from, to);
    if (open >= 0) {
      int close = indexOf(bytes, '}', open + 1, to);
      if (close > open + 1) {
        return crc(bytes, open + 1, close) & (COUNT - 1);
      }
    }
    return crc(bytes, from, to) & (COUNT - 1);
  }

  /** The same, given what {@link #hashedFrom} returns. */
  static int of(byte[] bytes, int from, int hashedFrom, int to) {
    return crc(bytes, hashedFrom, hashedFrom == from ? to : indexOf(bytes, '}', hashedFrom, to))
        & (COUNT - 1);
  }

  /** Whether the hashed text of a key begins with a prefix that has no brace. */
  public static boolean hasPrefix(byte[] key, byte[] prefix) {
    int start = hashedFrom(key, 0, key.length);
    return Arrays.equals(
        prefix, 0, prefix.length, key, start, Math.min(key.length, start + prefix.length));
  }

  /** Where the hashed text begins: {@code from}, unless the key has a hash tag. */
  public static int hashedFrom(byte[] bytes, int from, int to) {
    int open = indexOf(bytes, '{', from, to);
    return open >= 0 && indexOf(bytes, '}', open + 1, to) > open + 1 ? open + 1 : from;
  }

  private static int indexOf(byte[] bytes, char wanted, int from, int to) {
    int i = from;
    for (; i + Long.BYTES <= to; i += Long.BYTES) {
      long difference = (long) WORDS.get(bytes, i) ^ (wanted * LOW_BITS);
      // The lowest bit set is in the first zero byte.
      long zeros = (difference - LOW_BITS) & ~difference & HIGH_BITS;
      if (zeros != 0) {
        return i + Long.numberOfTrailingZeros(zeros) / Byte.SIZE;
      }
    }
    for (; i < to; i++) {
      if (bytes[i] == wanted) {
        return i;
      }
    }
    return -1;
  }

  private static int crc(byte[] bytes, int from, int to) {
    int crc = 0;
    int i = from;
    for (; i + 4 <= to; i += 4) {
      crc =
          CRC16[768 + (((crc >>> 8) ^ bytes[i]) & 0xff)]
              ^ CRC16[512 + ((crc ^ bytes[i + 1]) & 0xff)]
              ^ CRC16[256 + (bytes[i + 2] & 0xff)]
              ^ CRC16[bytes[i + 3] & 0xff];
    }
    for (; i < to; i++) {
      crc = (crc << 8) ^ CRC16[((crc >>> 8) ^ bytes[i]) & 0xff];
    }
    return crc & 0xffff;
  }

  private static short[] crcTable() {
    short[] table = new short[4 * 256];
    for (int i = 0; i < table.length; i++) {
      int crc = i < 256 ? i << 8 : table[i - 256];
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 0x8000) != 0 ? (crc << 1) ^ 0x1021 : crc << 1;
      }
      table[i] = (short) crc;
    }
    return table;
  }
}
