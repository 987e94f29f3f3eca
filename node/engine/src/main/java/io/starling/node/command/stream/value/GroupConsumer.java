package io.starling.node.command.stream.value;

import java.nio.ByteBuffer;

/**
 * A member of a consumer group.
 *
 * @param number stands for the name in pending entries; unique within the stream
 * @param activeAtMillis when it last got a new or claimed entry; {@link #NEVER_ACTIVE} before that
 */
public record GroupConsumer(byte[] name, long number, long seenAtMillis, long activeAtMillis) {
  public static final long NEVER_ACTIVE = -1;

  static GroupConsumer decode(byte[] name, byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    long number = SortableNumbers.read(in);
    long seen = SortableNumbers.read(in);
    return new GroupConsumer(
        name, number, seen, in.hasRemaining() ? SortableNumbers.read(in) : seen);
  }

  /** Release 0.2.0 reads and writes only the first two numbers. */
  byte[] encode() {
    return activeAtMillis != seenAtMillis
        ? SortableNumbers.encode(number, seenAtMillis, activeAtMillis)
        : SortableNumbers.encode(number, seenAtMillis);
  }
}
