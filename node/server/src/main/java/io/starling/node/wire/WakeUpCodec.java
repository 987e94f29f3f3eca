package io.starling.node.wire;

import java.nio.ByteBuffer;

/** A wake-up for a blocked client: the number of its waiter, in eight bytes. */
public final class WakeUpCodec {
  private WakeUpCodec() {}

  public static byte[] encode(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  /**
   * @throws IllegalArgumentException if the bytes are no wake-up
   */
  public static long decode(ByteBuffer bytes) {
    if (bytes.remaining() != Long.BYTES) {
      throw new IllegalArgumentException("wake-up of " + bytes.remaining() + " bytes");
    }
    return bytes.getLong();
  }
}
