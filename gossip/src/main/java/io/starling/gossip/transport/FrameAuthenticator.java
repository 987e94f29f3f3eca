package io.starling.gossip.transport;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;

/** Authenticates the frames of one connection in sequence. Not thread-safe. */
final class FrameAuthenticator {
  /** Bytes of a MAC in a frame, or of the checksum in its place. */
  static final int MAC_BYTES = 16;

  private final FrameDigest digest;
  private final boolean checksLengths;
  private final byte[] computed = new byte[MAC_BYTES];
  private final byte[] received = new byte[MAC_BYTES];
  private final byte[] prefix = new byte[Long.BYTES + Integer.BYTES];
  private final ByteBuffer prefixFields = ByteBuffer.wrap(prefix);
  private long sequence;

  /**
   * @param checksLengths whether both ends know {@link LengthCheck}
   */
  FrameAuthenticator(FrameDigest digest, boolean checksLengths) {
    this.digest = digest;
    this.checksLengths = checksLengths;
  }

  /** The length and flags of a frame as they are sent. */
  int header(int lengthAndFlags) {
    return checksLengths ? LengthCheck.add(lengthAndFlags) : lengthAndFlags;
  }

  /** The length and flags that were sent as {@code header}; negative if it is damaged. */
  int lengthAndFlags(int header) {
    if (!checksLengths) {
      return header;
    }
    return LengthCheck.holds(header) ? LengthCheck.remove(header) : -1;
  }

  /**
   * Appends the MAC of the next frame.
   *
   * @param header the length of its messages, as it is sent
   * @param parts its messages, the first part preceded by {@code skip} bytes that are not covered
   */
  void seal(int header, List<ByteBuf> parts, int skip, ByteBuf out) {
    begin(header);
    int skipped = skip;
    for (ByteBuf part : parts) {
      update(part, part.readerIndex() + skipped, part.readableBytes() - skipped);
      skipped = 0;
    }
    digest.finish(computed);
    out.writeBytes(computed);
  }

  /**
   * Whether the next frame, {@code length} bytes of messages and the MAC behind them, is authentic.
   *
   * @param header the length, as it was received
   */
  boolean check(ByteBuf frame, int header, int length) {
    begin(header);
    update(frame, frame.readerIndex(), length);
    digest.finish(computed);
    frame.getBytes(frame.readerIndex() + length, received);
    return MessageDigest.isEqual(computed, received);
  }

  private void begin(int header) {
    prefixFields.putLong(0, sequence++).putInt(Long.BYTES, header);
    digest.update(prefix, 0, prefix.length);
  }

  private void update(ByteBuf bytes, int from, int length) {
    if (bytes.hasArray()) {
      digest.update(bytes.array(), bytes.arrayOffset() + from, length);
    } else {
      for (ByteBuffer buffer : bytes.nioBuffers(from, length)) {
        digest.update(buffer);
      }
    }
  }
}
