package io.starling.node.command.stream.value;

import io.starling.node.command.reply.Reply;
import java.nio.ByteBuffer;

/** The ID of a stream entry. Both parts are unsigned. */
public record StreamId(long millis, long sequence) implements Comparable<StreamId> {
  public static final StreamId MIN = new StreamId(0, 0);
  public static final StreamId MAX = new StreamId(-1, -1);

  static StreamId ofKey(byte[] key) {
    return read(ByteBuffer.wrap(key));
  }

  static StreamId read(ByteBuffer in) {
    return new StreamId(SortableNumbers.read(in), SortableNumbers.read(in));
  }

  byte[] key() {
    return SortableNumbers.encode(millis, sequence);
  }

  /** A key between this ID's and the next one's. */
  byte[] keyAbove() {
    return SortableNumbers.encode(millis, sequence, 0);
  }

  /** Wraps around at {@link #MAX}. */
  public StreamId next() {
    return new StreamId(sequence == -1 ? millis + 1 : millis, sequence + 1);
  }

  /** Wraps around at {@link #MIN}. */
  public StreamId previous() {
    return new StreamId(sequence == 0 ? millis - 1 : millis, sequence - 1);
  }

  public boolean isAfter(StreamId other) {
    return compareTo(other) > 0;
  }

  public Reply.Bulk toReply() {
    return Reply.Bulk.of(toString());
  }

  @Override
  public int compareTo(StreamId other) {
    return millis == other.millis
        ? Long.compareUnsigned(sequence, other.sequence)
        : Long.compareUnsigned(millis, other.millis);
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(millis) + '-' + Long.toUnsignedString(sequence);
  }
}
