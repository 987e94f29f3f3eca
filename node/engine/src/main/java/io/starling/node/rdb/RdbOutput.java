package io.starling.node.rdb;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Writes the numbers and strings of the RDB format, without buffering or compression. */
public final class RdbOutput {
  private final OutputStream out;

  public RdbOutput(OutputStream out) {
    this.out = out;
  }

  public void unsignedByte(int octet) {
    try {
      out.write(octet);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void bytes(byte[] bytes) {
    try {
      out.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void littleEndian(long number, int width) {
    for (int i = 0; i < width; i++) {
      unsignedByte((int) (number >>> (Byte.SIZE * i)));
    }
  }

  void bigEndian(long number, int width) {
    for (int i = width - 1; i >= 0; i--) {
      unsignedByte((int) (number >>> (Byte.SIZE * i)));
    }
  }

  /** Any 64 bits in the encoding of lengths. */
  public void number(long number) {
    if (number >>> 6 == 0) {
      unsignedByte((int) number);
    } else if (number >>> 14 == 0) {
      bigEndian(0x4000 | number, Short.BYTES);
    } else if (number >>> Integer.SIZE == 0) {
      unsignedByte(RdbInput.LENGTH_32_BITS);
      bigEndian(number, Integer.BYTES);
    } else {
      unsignedByte(RdbInput.LENGTH_64_BITS);
      bigEndian(number, Long.BYTES);
    }
  }

  void count(long count) {
    if (count < 0) {
      throw new IllegalArgumentException("the RDB format needs each count in advance");
    }
    number(count);
  }

  public void string(byte[] bytes) {
    number(bytes.length);
    bytes(bytes);
  }
}
