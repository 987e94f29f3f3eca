package io.starling.node.rdb;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds one listpack in memory. Each element is a tag, its content, and its length for walking
 * backwards.
 */
final class ListpackBuilder {
  private static final int FRAME_BYTES = Integer.BYTES + Short.BYTES + 1;

  private static final int COPIED_BYTES_MAX = 64 << 10;

  /** All before {@link #bytes}. A long string is one of them, and is not copied. */
  private final List<byte[]> earlier = new ArrayList<>();

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final RdbOutput out = new RdbOutput(bytes);
  private long earlierBytes;
  private int count;

  /** Seven bits a byte, but Redis 7.0 switches one length early from two bytes on. */
  private static int backLinkBytes(long length) {
    int width = length < 0x80 ? 1 : 2;
    while (width > 1 && length >= (1L << (7 * width)) - 1) {
      width++;
    }
    return width;
  }

  void add(long number) {
    long start = size();
    if (number >>> 7 == 0) {
      out.unsignedByte((int) number);
    } else if (number == (short) number) {
      out.unsignedByte(0xf1);
      out.littleEndian(number, Short.BYTES);
    } else if (number == (int) number) {
      out.unsignedByte(0xf3);
      out.littleEndian(number, Integer.BYTES);
    } else {
      out.unsignedByte(0xf4);
      out.littleEndian(number, Long.BYTES);
    }
    endElement(start);
  }

  void add(byte[] string) {
    long start = size();
    if (string.length < 0x40) {
      out.unsignedByte(0x80 | string.length);
    } else if (string.length < 0x1000) {
      out.bigEndian(0xe000 | string.length, Short.BYTES);
    } else {
      out.unsignedByte(0xf0);
      out.littleEndian(string.length, Integer.BYTES);
    }
    if (string.length <= COPIED_BYTES_MAX) {
      out.bytes(string);
    } else {
      earlier.add(bytes.toByteArray());
      earlier.add(string);
      earlierBytes += (long) bytes.size() + string.length;
      bytes.reset();
    }
    endElement(start);
  }

  private long size() {
    return earlierBytes + bytes.size();
  }

  private void endElement(long start) {
    int length = Math.toIntExact(size() - start);
    int last = backLinkBytes(length) - 1;
    for (int i = last; i >= 0; i--) {
      out.unsignedByte(((length >>> (7 * i)) & 0x7f) | (i == last ? 0 : 0x80));
    }
    count++;
  }

  /** Writes the listpack as an RDB string. */
  void writeTo(RdbOutput target) {
    long length = FRAME_BYTES + size();
    target.number(length);
    target.littleEndian(length, Integer.BYTES);
    target.littleEndian(Math.min(count, PackedElements.MANY), Short.BYTES);
    earlier.forEach(target::bytes);
    target.bytes(bytes.toByteArray());
    target.unsignedByte(PackedElements.END);
  }
}
