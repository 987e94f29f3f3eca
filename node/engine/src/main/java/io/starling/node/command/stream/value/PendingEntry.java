package io.starling.node.command.stream.value;

import java.nio.ByteBuffer;

/**
 * An entry that was delivered and not yet acknowledged.
 *
 * @param consumer the {@linkplain GroupConsumer#number number} of its owner
 */
public record PendingEntry(StreamId id, long consumer, long deliveredAtMillis, long deliveries) {
  static PendingEntry decode(StreamId id, byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    return new PendingEntry(
        id, SortableNumbers.read(in), SortableNumbers.read(in), SortableNumbers.read(in));
  }

  byte[] encode() {
    return SortableNumbers.encode(consumer, deliveredAtMillis, deliveries);
  }

  /** Never negative, although an earlier primary's clock may have been ahead. */
  public long idleMillis(long nowMillis) {
    return Math.max(0, nowMillis - deliveredAtMillis);
  }
}
