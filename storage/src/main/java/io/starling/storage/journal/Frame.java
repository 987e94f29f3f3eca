package io.starling.storage.journal;

import static io.starling.storage.record.RecordLayout.INT;

import java.util.zip.CRC32C;

/**
 * How a record lies in a file: its length, its checksum, itself, and zeros up to a multiple of
 * eight.
 *
 * <p>The checksum is mixed with the position, so that what an earlier use of a recycled file left
 * behind is never taken for a record. A process that dies in the middle of a write leaves a last
 * record whose checksum is wrong.
 */
final class Frame {
  static final int HEAD_LENGTH = 2 * Integer.BYTES;

  private static final int ALIGNMENT = 8;
  private static final int CHECKSUM = Integer.BYTES;

  private Frame() {}

  /** Bytes that a payload takes in a file. */
  static long length(long payloadLength) {
    return HEAD_LENGTH + (payloadLength + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
  }

  /**
   * Makes the payload that was written behind the place of the head a frame, which has no position
   * yet.
   */
  static int close(byte[] frames, int offset, int payloadLength, CRC32C crc) {
    crc.reset();
    crc.update(frames, offset + HEAD_LENGTH, payloadLength);
    INT.set(frames, offset, payloadLength);
    INT.set(frames, offset + CHECKSUM, (int) crc.getValue());
    return (int) length(payloadLength);
  }

  /** Binds the frames in the first bytes of an array to their positions, the first to this one. */
  static void place(byte[] frames, int length, long position) {
    for (int offset = 0; offset < length; ) {
      int payloadLength = (int) INT.get(frames, offset);
      int crc = (int) INT.get(frames, offset + CHECKSUM);
      INT.set(frames, offset + CHECKSUM, placed(crc, position + offset, payloadLength));
      offset += (int) length(payloadLength);
    }
  }

  private static int placed(int crc, long position, int payloadLength) {
    return crc ^ mixed(position ^ ((long) payloadLength << 40));
  }

  /** Length of the payload of the record at an offset, or -1 if there is no whole record. */
  static int payloadLength(byte[] file, int offset, int limit, long position, CRC32C crc) {
    if (offset + HEAD_LENGTH > limit) {
      return -1;
    }
    int length = (int) INT.get(file, offset);
    if (length <= 0 || length > limit - offset - HEAD_LENGTH) {
      return -1;
    }
    crc.reset();
    crc.update(file, offset + HEAD_LENGTH, length);
    int checksum = placed((int) crc.getValue(), position, length);
    return (int) INT.get(file, offset + CHECKSUM) == checksum ? length : -1;
  }

  /** The finalizer of MurmurHash3: every bit of the position counts. */
  private static int mixed(long position) {
    long x = (position ^ (position >>> 33)) * 0xff51afd7ed558ccdL;
    x = (x ^ (x >>> 33)) * 0xc4ceb9fe1a85ec53L;
    return (int) (x ^ (x >>> 33));
  }
}
