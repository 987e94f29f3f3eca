package io.starling.node.rdb;

import java.io.InputStream;

/** Expands one LZF block of any length, and keeps only the 8 KiB that a repetition can refer to. */
final class LzfStream extends InputStream {
  private static final int WINDOW_BYTES = 1 << 13;
  private static final int MASK = WINDOW_BYTES - 1;
  private static final int LONG_RUN = 7;

  private final RdbInput compressed;
  private final long length;
  private final byte[] window;
  private byte[] buffer = new byte[0];
  private int buffered;
  private long position;
  private int runLeft;

  /** How far back the current run copies from; 0 for literal bytes. */
  private int distance;

  LzfStream(RdbInput compressed, long length) {
    this.compressed = compressed;
    this.length = length;
    this.window = new byte[(int) Math.min(length, WINDOW_BYTES)];
  }

  @Override
  public int read() {
    if (position == length) {
      return -1;
    }
    if (runLeft == 0) {
      beginRun();
    }
    byte octet =
        distance == 0 ? (byte) nextCompressed() : window[(int) (position - distance) & MASK];
    window[(int) position & MASK] = octet;
    runLeft--;
    if (++position == length) {
      RdbException.require(
          runLeft == 0 && buffered == 0 && compressed.remaining() == 0,
          "compressed data is too long");
    }
    return octet & 0xff;
  }

  @Override
  public int read(byte[] target, int offset, int wanted) {
    int count = (int) Math.min(wanted, length - position);
    for (int i = 0; i < count; i++) {
      target[offset + i] = (byte) read();
    }
    return count == 0 && wanted > 0 ? -1 : count;
  }

  /** Three bits choose between literal bytes and the length of a repetition. */
  private void beginRun() {
    int control = nextCompressed();
    int run = control >> 5;
    if (run == 0) {
      runLeft = control + 1;
      distance = 0;
    } else {
      runLeft = 2 + run + (run == LONG_RUN ? nextCompressed() : 0);
      distance = ((control & 0x1f) << 8) + nextCompressed() + 1;
      RdbException.require(
          distance <= position, "compressed data refers to bytes before its start");
    }
  }

  private int nextCompressed() {
    if (buffered == 0) {
      buffer = compressed.bytes(Math.clamp(compressed.remaining(), 1, WINDOW_BYTES));
      buffered = buffer.length;
    }
    return buffer[buffer.length - buffered--] & 0xff;
  }
}
