package io.starling.node.importing.live;

import io.starling.node.command.hyperloglog.CanonicalSketch;
import io.starling.node.rdb.ValuePart;
import io.starling.storage.entry.ValueType;
import java.nio.ByteBuffer;
import org.apache.commons.codec.digest.MurmurHash3;

/**
 * Hashes a value to 64 bits, whatever its encoding: the sum of the hashes of its parts, with their
 * positions where order matters. It leaves out what Redis does not replicate exactly: delivery
 * times and counts, read counters, and consumers without pending entries.
 */
final class ValueDigest {
  private long sum;
  private long position;
  private ValueType type = ValueType.STRING;

  ValueType type() {
    return type;
  }

  long value() {
    return sum;
  }

  void add(ValuePart part) {
    sum +=
        switch (part) {
          case ValuePart.Start start -> {
            type = start.type();
            yield 0;
          }
          case ValuePart.StringRange range ->
              hash(
                  range.offset(),
                  range.offset() == 0 ? CanonicalSketch.of(range.bytes()) : range.bytes());
          case ValuePart.Element element ->
              hash(type == ValueType.LIST ? position++ : 0, element.bytes());
          // Adding 0.0 drops the sign of zero, as some of Redis' encodings do.
          case ValuePart.Scored scored ->
              hash(Double.doubleToLongBits(scored.score() + 0.0), scored.member());
          case ValuePart.HashField field ->
              hash(field.expireAtMillis(), field.name(), field.value());
          case ValuePart.StreamItem item ->
              hash(hash(0, bytes(item.id())), item.fields().toArray(byte[][]::new));
          case ValuePart.StreamState state ->
              hash(state.entriesAdded(), bytes(state.lastGenerated()), bytes(state.maxDeleted()));
          case ValuePart.Group group -> hash(-1, group.name(), bytes(group.lastDelivered()));
          case ValuePart.Ownership owned ->
              hash(-1, owned.group(), owned.consumer(), bytes(owned.id()));
          case ValuePart.FieldValue later ->
              throw new IllegalArgumentException("a field must come whole");
          case ValuePart.StreamNode node -> 0;
          case ValuePart.Delivery delivery -> 0;
          case ValuePart.GroupMember member -> 0;
        };
  }

  static long hash(long seed, byte[]... fields) {
    ByteBuffer link = ByteBuffer.allocate(2 * Long.BYTES);
    long hash = seed;
    for (byte[] field : fields) {
      hash =
          MurmurHash3.hash128x64(
              link.clear().putLong(hash).putLong(MurmurHash3.hash128x64(field)[0]).array())[0];
    }
    return hash;
  }

  private static byte[] bytes(ValuePart.ItemId id) {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(id.millis()).putLong(id.sequence()).array();
  }
}
