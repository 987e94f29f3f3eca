package io.starling.node.command.stream.value;

import java.nio.ByteBuffer;

/**
 * A member of a consumer group.
 *
 * @param number stands for the name in pending entries; unique within the stream
 */
public record GroupConsumer(byte[] name, long number, long seenAtMillis) {
  static GroupConsumer decode(byte[] name, byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    return new GroupConsumer(name, SortableNumbers.read(in), SortableNumbers.read(in));
  }

  byte[] encode() {
    return SortableNumbers.encode(number, seenAtMillis);
  }
}
