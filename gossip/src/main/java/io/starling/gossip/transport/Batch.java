package io.starling.gossip.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPromise;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages that will travel in one frame, or in several if one of them is large. Small payloads
 * are copied behind each other, large ones kept as they are; a frame is written as a list of
 * buffers. Owned by one thread at a time.
 */
final class Batch {
  /** Bytes before the messages of a frame: their length. */
  static final int FRAME_HEADER_BYTES = Integer.BYTES;

  /** Bytes before the payload of a message: its length and kind. */
  static final int MESSAGE_HEADER_BYTES = Integer.BYTES + Short.BYTES;

  /**
   * A batch of this size takes no further message, and one that has more is cut: a frame is read
   * only when it is complete, and whatever is urgent waits for the one that is being sealed.
   */
  static final int FULL_BYTES = 256 << 10;

  /** In the length of a frame: its messages begin before it, or end after it. */
  static final int PART = 1 << 30;

  /** In the length of a part: the messages end with it. */
  static final int LAST_PART = 1 << 29;

  private static final int COPIED_BYTES_MAX = 8 << 10;
  private static final int FIRST_PART_BYTES = 4 << 10;

  private final ByteBufAllocator allocator;
  private final List<ByteBuf> parts = new ArrayList<>(1);
  private ByteBuf tail;
  private int messageBytes;
  private int flags;

  Batch(ByteBufAllocator allocator) {
    this.allocator = allocator;
    this.tail = allocator.ioBuffer(FIRST_PART_BYTES);
    parts.add(tail);
    tail.writeInt(0);
  }

  /** Bytes of the messages so far, their headers included. */
  int messageBytes() {
    return messageBytes;
  }

  /** Whether it takes another message of this size. */
  boolean takes(int payloadBytes) {
    return flags == 0 && messageBytes + payloadBytes < FULL_BYTES;
  }

  /** Whether a part of it has been cut off. */
  boolean isCut() {
    return flags != 0;
  }

  /** Whether it is too large for one frame, or what is left of such a one. */
  boolean isToBeCut() {
    return isCut() || messageBytes > 2 * FULL_BYTES;
  }

  /** Cuts off what fits into the next frame; this batch is used up when it has no bytes left. */
  Batch cutOff() {
    if (flags == 0) {
      flags = PART;
      parts.getFirst().skipBytes(FRAME_HEADER_BYTES);
    }
    Batch next = new Batch(allocator);
    while (messageBytes > 0 && next.messageBytes < FULL_BYTES) {
      ByteBuf part = parts.getFirst();
      int length = Math.min(part.readableBytes(), FULL_BYTES - next.messageBytes);
      next.parts.add(part.readRetainedSlice(length));
      next.messageBytes += length;
      messageBytes -= length;
      if (!part.isReadable()) {
        parts.removeFirst().release();
      }
    }
    next.flags = messageBytes == 0 ? PART | LAST_PART : PART;
    next.tail = allocator.ioBuffer(FrameAuthenticator.MAC_BYTES);
    next.parts.add(next.tail);
    return next;
  }

  /** Appends a message; takes over {@code payload}. */
  void add(int kind, ByteBuf payload) {
    int length = payload.readableBytes();
    tail.writeInt(length).writeShort(kind);
    if (length <= COPIED_BYTES_MAX) {
      tail.writeBytes(payload);
      payload.release();
    } else {
      parts.add(payload);
      tail = allocator.ioBuffer(FIRST_PART_BYTES);
      parts.add(tail);
    }
    messageBytes += MESSAGE_HEADER_BYTES + length;
  }

  /**
   * Appends a message that its writer writes.
   *
   * @throws IllegalArgumentException if it is too large; then nothing is appended
   */
  void add(int kind, PayloadWriter writer) {
    int start = tail.writerIndex();
    boolean added = false;
    try {
      tail.writeInt(0).writeShort(kind);
      writer.writeTo(tail);
      int length = tail.writerIndex() - start - MESSAGE_HEADER_BYTES;
      checkSize(length);
      tail.setInt(start, length);
      messageBytes += MESSAGE_HEADER_BYTES + length;
      added = true;
    } finally {
      if (!added) {
        tail.writerIndex(start);
      }
    }
  }

  static void checkSize(int payloadBytes) {
    if (payloadBytes > PeerTransport.MESSAGE_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a message must be at most "
              + PeerTransport.MESSAGE_BYTES_MAX
              + " bytes, not "
              + payloadBytes);
    }
  }

  /** Seals the frame and writes it to a channel, which takes over the buffers. No flush. */
  void writeTo(Channel channel, FrameAuthenticator seal, ChannelPromise whenWritten) {
    int header = seal.header(messageBytes | flags);
    parts.getFirst().setInt(0, header);
    seal.seal(header, parts, FRAME_HEADER_BYTES, tail);
    for (int i = 0; i < parts.size() - 1; i++) {
      channel.write(parts.get(i), channel.voidPromise());
    }
    channel.write(tail, whenWritten);
  }

  void release() {
    parts.forEach(ByteBuf::release);
  }
}
