package io.starling.node.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** The undecoded input of a connection. */
final class ClientInput {
  /** A remainder up to this size is copied instead of keeping the buffer that it arrived in. */
  static final int SMALL_BYTES = 64 * 1024;

  /**
   * Input that is read ahead is kept in such pieces, since a growing buffer is copied again and
   * again.
   */
  private static final int PIECE_BYTES = 512 * 1024;

  private final ByteBufAllocator allocator;
  private @Nullable ByteBuf buffer;

  /** What follows the buffer; null if nothing does. */
  private @Nullable ArrayDeque<ByteBuf> pieces;

  private long piecesBytes;

  ClientInput(ByteBufAllocator allocator) {
    this.allocator = allocator;
  }

  /** Takes ownership of bytes that arrived. */
  void add(ByteBuf packet) {
    if (buffer == null) {
      buffer = packet;
      return;
    }
    if (pieces == null && buffer.readableBytes() < PIECE_BYTES) {
      buffer.writeBytes(packet);
    } else {
      pieces = pieces == null ? new ArrayDeque<>() : pieces;
      if (pieces.isEmpty() || pieces.getLast().writableBytes() < packet.readableBytes()) {
        pieces.add(allocator.buffer(PIECE_BYTES));
      }
      piecesBytes += packet.readableBytes();
      pieces.getLast().writeBytes(packet);
    }
    packet.release();
  }

  /** Null if there is no input. */
  @Nullable ByteBuf buffer() {
    return buffer;
  }

  /** Other threads may see a stale value. */
  long size() {
    ByteBuf bytes = buffer;
    return bytes == null ? 0 : Math.max(0, bytes.readableBytes()) + piecesBytes;
  }

  /**
   * Drops what was decoded. An idle connection must not hold on to a large buffer, and what has
   * arrived may be a slice that cannot grow.
   *
   * @return whether the buffer has got the next piece
   */
  boolean compact() {
    ByteBuf bytes = buffer;
    if (bytes == null) {
      return false;
    }
    if (pieces != null && bytes.readableBytes() <= 2 * SMALL_BYTES) {
      ByteBuf next = pieces.remove();
      piecesBytes -= next.readableBytes();
      pieces = pieces.isEmpty() ? null : pieces;
      buffer =
          allocator
              .buffer(bytes.readableBytes() + next.readableBytes())
              .writeBytes(bytes)
              .writeBytes(next);
      bytes.release();
      next.release();
      return true;
    }
    if (!bytes.isReadable()) {
      buffer = null;
      bytes.release();
    } else if (bytes.maxCapacity() < Integer.MAX_VALUE
        || (bytes.readerIndex() > 0 && bytes.readableBytes() <= SMALL_BYTES)) {
      buffer = allocator.buffer(bytes.readableBytes()).writeBytes(bytes);
      bytes.release();
    } else {
      bytes.discardSomeReadBytes();
    }
    return false;
  }

  void release() {
    if (buffer != null) {
      buffer.release();
      buffer = null;
    }
    if (pieces != null) {
      pieces.forEach(ByteBuf::release);
      pieces = null;
      piecesBytes = 0;
    }
  }
}
