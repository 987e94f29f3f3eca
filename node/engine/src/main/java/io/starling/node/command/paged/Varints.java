package io.starling.node.command.paged;

import java.nio.ByteBuffer;

/** Unsigned LEB128 numbers. */
public final class Varints {
  public static final int BYTES_MAX = 10;

  private Varints() {}

  public static void put(ByteBuffer out, long value) {
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      out.put((byte) (rest | 0x80));
      rest >>>= 7;
    }
    out.put((byte) rest);
  }

  public static long get(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      byte next = in.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new IllegalStateException("malformed varint");
  }

  public static int getInt(ByteBuffer in) {
    return Math.toIntExact(get(in));
  }

  /** How many bytes {@link #put} writes. */
  public static int length(long value) {
    return (Long.SIZE - Long.numberOfLeadingZeros(value | 1) + 6) / 7;
  }
}
