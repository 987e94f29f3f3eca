package io.starling.node.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.LongStream;
import java.util.zip.Checksum;

/** The checksum of payloads and RDB files. It works with the JDK's checked streams. */
public final class Crc64 implements Checksum {
  /** The Jones polynomial, reflected. */
  private static final long POLYNOMIAL = 0x95AC9329AC4BC9B5L;

  private static final long[] REMAINDERS = LongStream.range(0, 256).map(Crc64::remainder).toArray();

  /**
   * Row n holds the remainders of a byte that n zero bytes follow, to take eight bytes in one step.
   */
  private static final long[] SLICES = slices();

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private long crc;

  @Override
  public void update(int octet) {
    crc = REMAINDERS[(int) (crc ^ octet) & 0xff] ^ (crc >>> 8);
  }

  @Override
  public void update(byte[] bytes, int offset, int length) {
    int i = 0;
    for (; i <= length - Long.BYTES; i += Long.BYTES) {
      long word = crc ^ (long) LONGS.get(bytes, offset + i);
      long next = 0;
      for (int row = Long.BYTES - 1; row >= 0; row--, word >>>= Byte.SIZE) {
        next ^= SLICES[256 * row + ((int) word & 0xff)];
      }
      crc = next;
    }
    for (; i < length; i++) {
      update(bytes[offset + i]);
    }
  }

  @Override
  public long getValue() {
    return crc;
  }

  @Override
  public void reset() {
    crc = 0;
  }

  private static long remainder(long octet) {
    long rest = octet;
    for (int bit = 0; bit < Byte.SIZE; bit++) {
      rest = (rest >>> 1) ^ ((rest & 1) == 0 ? 0 : POLYNOMIAL);
    }
    return rest;
  }

  private static long[] slices() {
    long[] rows = Arrays.copyOf(REMAINDERS, 256 * Long.BYTES);
    for (int i = 256; i < rows.length; i++) {
      rows[i] = remainder(rows[i - 256]);
    }
    return rows;
  }
}
