package io.starling.node.cli.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * An archive is three LZ4 frames: a header, an RDB file, and a trailer with the {@link Manifest}
 * and the SHA-256 of all bytes before that hash. The first and last are skippable frames, which LZ4
 * tools ignore.
 */
final class ArchiveFormat {
  static final int VERSION = 1;
  static final int HASH_BYTES = 32;

  private static final int SKIPPABLE_MAGIC = 0x184D2A53;
  private static final int FRAME_START_BYTES = 2 * Integer.BYTES;
  private static final byte[] NAME = "STARLING-BACKUP\n".getBytes(US_ASCII);

  /** The header without its version. It is the same in all versions. */
  static final int SIGNATURE_BYTES = FRAME_START_BYTES + NAME.length;

  static final int HEADER_BYTES = SIGNATURE_BYTES + Integer.BYTES;
  static final int TRAILER_BYTES = FRAME_START_BYTES + Manifest.BYTES + HASH_BYTES;

  private ArchiveFormat() {}

  static byte[] header() {
    return skippableFrame(HEADER_BYTES).put(NAME).putInt(VERSION).array();
  }

  /** Whether these bytes, however few, can be the start of an archive. */
  static boolean matchesSignature(byte[] start) {
    int length = Math.min(start.length, SIGNATURE_BYTES);
    return Arrays.equals(start, 0, length, header(), 0, length);
  }

  static long version(byte[] header) {
    return Integer.toUnsignedLong(littleEndian(header).getInt(SIGNATURE_BYTES));
  }

  static byte[] trailerBeforeHash(Manifest manifest) {
    ByteBuffer trailer = skippableFrame(TRAILER_BYTES);
    manifest.writeTo(trailer);
    byte[] bytes = new byte[trailer.position()];
    trailer.get(0, bytes);
    return bytes;
  }

  /** Empty if the bytes are no trailer. */
  static Optional<Manifest> manifest(byte[] trailer) {
    ByteBuffer in = littleEndian(trailer);
    return trailer.length == TRAILER_BYTES
            && in.getInt() == SKIPPABLE_MAGIC
            && in.getInt() == TRAILER_BYTES - FRAME_START_BYTES
        ? Optional.of(Manifest.readFrom(in))
        : Optional.empty();
  }

  static MessageDigest newHash() {
    return DigestUtils.getSha256Digest();
  }

  private static ByteBuffer skippableFrame(int bytes) {
    return littleEndian(new byte[bytes]).putInt(SKIPPABLE_MAGIC).putInt(bytes - FRAME_START_BYTES);
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
