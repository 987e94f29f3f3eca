package io.starling.node.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.starling.node.client.limits.TransferQuota;
import io.starling.node.client.limits.TransferQuota.Permit;
import org.jspecify.annotations.Nullable;

/** The undecoded input of a connection, and its permit to receive a large request. */
final class ClientInput {
  /** A remainder up to this size is copied instead of keeping the buffer that it arrived in. */
  static final int SMALL_BYTES = 64 * 1024;

  private final ByteBufAllocator allocator;
  private final TransferQuota quota;
  private final Runnable onPermit;
  private @Nullable ByteBuf buffer;
  private @Nullable Permit permit;

  /**
   * @param onPermit called in any thread when a large request may be received
   */
  ClientInput(ByteBufAllocator allocator, TransferQuota quota, Runnable onPermit) {
    this.allocator = allocator;
    this.quota = quota;
    this.onPermit = onPermit;
  }

  /** Takes ownership of bytes that arrived. */
  void add(ByteBuf packet) {
    if (buffer == null) {
      buffer = packet;
    } else {
      buffer.writeBytes(packet);
      packet.release();
    }
  }

  /** Null if there is no input. */
  @Nullable ByteBuf buffer() {
    return buffer;
  }

  int size() {
    return buffer == null ? 0 : buffer.readableBytes();
  }

  /**
   * Drops what was decoded. An idle connection must not hold on to a large buffer, and what has
   * arrived may be a slice that cannot grow.
   */
  void compact() {
    ByteBuf bytes = buffer;
    if (bytes == null) {
      return;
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
  }

  /** A request of about this size has begun; a large one needs a permit before more is decoded. */
  void expect(long requestBytes) {
    if (permit == null && requestBytes >= SMALL_BYTES) {
      permit = quota.request(requestBytes, onPermit);
    }
  }

  boolean awaitsPermit() {
    return permit != null && !permit.isGranted();
  }

  /** Hands over the permit of the request that was just decoded; null if it needed none. */
  @Nullable Permit takePermit() {
    Permit taken = permit;
    permit = null;
    return taken;
  }

  void release() {
    if (buffer != null) {
      buffer.release();
      buffer = null;
    }
    if (permit != null) {
      permit.release();
      permit = null;
    }
  }
}
