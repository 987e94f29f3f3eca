package io.starling.node.rdb;

import java.util.stream.LongStream;
import java.util.zip.Checksum;

/** The checksum of payloads and RDB files. It works with the JDK's checked streams. */
public final class Crc64 implements Checksum {
  /** The Jones polynomial, reflected. */
  private static final long POLYNOMIAL = 0x95AC9329AC4BC9B5L;

  private static final long[] REMAINDERS = LongStream.range(0, 256).map(Crc64::remainder).toArray();

  private long crc;

  @Override
  public void update(int octet) {
    crc = REMAINDERS[(int) (crc ^ octet) & 0xff] ^ (crc >>> 8);
  }

  @Override
  public void update(byte[] bytes, int offset, int length) {
    for (int i = 0; i < length; i++) {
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
}
