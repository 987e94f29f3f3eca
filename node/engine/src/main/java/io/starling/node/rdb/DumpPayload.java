package io.starling.node.rdb;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The frame of DUMP and FUNCTION DUMP: a body, the RDB version and a CRC-64, both little-endian.
 */
public final class DumpPayload {
  /** The RDB version of Redis 7.0. */
  public static final int VERSION = 10;

  /** That of Redis 7.4. */
  private static final int FIELD_EXPIRY_VERSION = 12;

  /** Valkey numbers its versions from here on. */
  private static final int VALKEY_VERSION = 80;

  private static final int CHECKED_BYTES_MAX = 1 << 20;
  private static final int FOOTER_BYTES = Short.BYTES + Long.BYTES;

  private DumpPayload() {}

  /** The oldest version that can hold the data. */
  public static int version(boolean fieldsExpire) {
    return fieldsExpire ? FIELD_EXPIRY_VERSION : VERSION;
  }

  public static byte[] write(Consumer<RdbOutput> body) {
    return write(VERSION, body);
  }

  public static byte[] write(int version, Consumer<RdbOutput> body) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    writeFrame(version, body, bytes);
    return sign(bytes.toByteArray(), units -> {});
  }

  /**
   * The same with no memory besides the payload. The body runs twice, first to be measured.
   *
   * @param reserve is told the length before the payload is allocated, and must throw if no array
   *     is that long
   * @param work see {@link RdbInput#RdbInput}
   */
  public static byte[] writeLarge(
      int version, Consumer<RdbOutput> body, LongConsumer reserve, LongConsumer work) {
    ArraySink measured = new ArraySink(null);
    writeFrame(version, body, measured);
    reserve.accept(measured.length);
    byte[] payload = new byte[Math.toIntExact(measured.length)];
    writeFrame(version, body, new ArraySink(payload));
    return sign(payload, work);
  }

  private static void writeFrame(int version, Consumer<RdbOutput> body, OutputStream target) {
    RdbOutput out = new RdbOutput(target);
    body.accept(out);
    out.littleEndian(version, Short.BYTES);
    out.littleEndian(0, Long.BYTES);
  }

  private static byte[] sign(byte[] payload, LongConsumer work) {
    ByteBuffer.wrap(payload)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(payload.length - Long.BYTES, checksum(payload, work));
    return payload;
  }

  /**
   * Checks the checksum and returns the body. Any version is accepted, since later ones add type
   * codes and keep the meaning of the old ones. See {@link RdbInput#RdbInput} for {@code work}.
   */
  public static RdbInput open(byte[] payload, LongConsumer work) {

    int end = payload.length - FOOTER_BYTES;
    ByteBuffer footer = ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN);
    if (end < 0 || footer.getLong(end + Short.BYTES) != checksum(payload, work)) {
      throw RdbException.badFooter();
    }
    return new RdbInput(
        new ByteArrayInputStream(payload),
        end,
        work,
        RdbInput.Origin.ofPayload(isOfValkey(payload)));
  }

  /** Whether the body has the type codes of Valkey 9. */
  public static boolean isOfValkey(byte[] payload) {
    return payload.length >= FOOTER_BYTES
        && ByteBuffer.wrap(payload)
                .order(ByteOrder.LITTLE_ENDIAN)
                .getChar(payload.length - FOOTER_BYTES)
            >= VALKEY_VERSION;
  }

  private static long checksum(byte[] payload, LongConsumer work) {
    Crc64 crc = new Crc64();
    for (int at = 0; at < payload.length - Long.BYTES; ) {
      int count = Math.min(CHECKED_BYTES_MAX, payload.length - Long.BYTES - at);
      work.accept(count / RdbInput.BYTES_PER_UNIT);
      crc.update(payload, at, count);
      at += count;
    }
    return crc.getValue();
  }

  /** Counts bytes, and puts them into an array if it has one. */
  private static final class ArraySink extends OutputStream {
    private final byte @Nullable [] target;
    private long length;

    ArraySink(byte @Nullable [] target) {
      this.target = target;
    }

    @Override
    public void write(int octet) {
      if (target != null) {
        target[(int) length] = (byte) octet;
      }
      length++;
    }

    @Override
    public void write(byte[] bytes, int offset, int count) {
      if (target != null) {
        System.arraycopy(bytes, offset, target, (int) length, count);
      }
      length += count;
    }
  }
}
