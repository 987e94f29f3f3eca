package io.starling.node.rdb;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The frame of DUMP and FUNCTION DUMP: a body, the RDB version and a CRC-64, both little-endian.
 */
public final class DumpPayload {
  /** What is written: the RDB version of Redis 7.0. */
  public static final int VERSION = 10;

  /** Valkey numbers its versions from here on. */
  private static final int VALKEY_VERSION = 80;

  private static final int FOOTER_BYTES = Short.BYTES + Long.BYTES;

  private DumpPayload() {}

  public static byte[] write(Consumer<RdbOutput> body) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbOutput out = new RdbOutput(bytes);
    body.accept(out);
    out.littleEndian(VERSION, Short.BYTES);
    out.littleEndian(0, Long.BYTES);
    byte[] payload = bytes.toByteArray();
    ByteBuffer.wrap(payload)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(payload.length - Long.BYTES, checksum(payload));
    return payload;
  }

  /**
   * Checks the checksum and returns the body. Any version is accepted, since later ones add type
   * codes and keep the meaning of the old ones. See {@link RdbInput#RdbInput} for {@code work}.
   */
  public static RdbInput open(byte[] payload, LongConsumer work) {
    work.accept(payload.length / RdbInput.BYTES_PER_UNIT);
    int end = payload.length - FOOTER_BYTES;
    ByteBuffer footer = ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN);
    if (end < 0 || footer.getLong(end + Short.BYTES) != checksum(payload)) {
      throw RdbException.badFooter();
    }
    return new RdbInput(
        new ByteArrayInputStream(payload),
        end,
        work,
        RdbInput.Origin.ofPayload(footer.getChar(end) >= VALKEY_VERSION));
  }

  private static long checksum(byte[] payload) {
    Crc64 crc = new Crc64();
    crc.update(payload, 0, payload.length - Long.BYTES);
    return crc.getValue();
  }
}
