package io.starling.node.server.catalog;

import io.starling.storage.id.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Splits and reassembles messages, since a full catalog exceeds the transport's limit. A part
 * starts with a message id, the total length and its offset. A message with a missing part is
 * dropped.
 */
final class MessageParts {
  static final int PART_BYTES = 256 << 10;
  static final int MESSAGE_BYTES_MAX = 64 << 20;
  private static final int HEADER_BYTES = Long.BYTES + 2 * Integer.BYTES;

  private record Partial(long id, ByteBuffer bytes) {}

  private final Map<NodeId, Partial> partials = new HashMap<>();

  static List<byte[]> split(long id, byte[] message) {
    List<byte[]> parts = new ArrayList<>();
    for (int offset = 0; offset < message.length; offset += PART_BYTES) {
      int length = Math.min(PART_BYTES, message.length - offset);
      parts.add(
          ByteBuffer.allocate(HEADER_BYTES + length)
              .putLong(id)
              .putInt(message.length)
              .putInt(offset)
              .put(message, offset, length)
              .array());
    }
    return parts;
  }

  /** Returns the message that this part completes, or null. */
  byte @Nullable [] add(NodeId from, byte[] part) {
    Partial partial = partials.remove(from);
    if (part.length < HEADER_BYTES) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(part);
    long id = in.getLong();
    int total = in.getInt();
    int offset = in.getInt();
    if (offset == 0
        && total > 0
        && (total == in.remaining() || total <= MESSAGE_BYTES_MAX - heldBytes())) {
      partial = new Partial(id, ByteBuffer.allocate(total));
    }
    if (partial == null
        || partial.id() != id
        || partial.bytes().position() != offset
        || partial.bytes().remaining() < in.remaining()) {
      return null;
    }
    if (partial.bytes().put(in).hasRemaining()) {
      partials.put(from, partial);
      return null;
    }
    return partial.bytes().array();
  }

  void forget(NodeId peer) {
    partials.remove(peer);
  }

  private long heldBytes() {
    return partials.values().stream().mapToLong(partial -> partial.bytes().capacity()).sum();
  }
}
