package io.starling.node.rdb;

import io.starling.node.rdb.ValuePart.Delivery;
import io.starling.node.rdb.ValuePart.Element;
import io.starling.node.rdb.ValuePart.Group;
import io.starling.node.rdb.ValuePart.GroupMember;
import io.starling.node.rdb.ValuePart.HashField;
import io.starling.node.rdb.ValuePart.Ownership;
import io.starling.node.rdb.ValuePart.Scored;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.node.rdb.ValuePart.StreamItem;
import io.starling.node.rdb.ValuePart.StreamNode;
import io.starling.node.rdb.ValuePart.StreamState;
import io.starling.node.rdb.ValuePart.StringRange;
import io.starling.storage.entry.ValueType;
import java.util.function.Consumer;

/**
 * Writes the parts of one value as Redis 7.0 reads them. It holds nothing but the current node of a
 * stream.
 */
public final class ValueWriter implements Consumer<ValuePart> {
  private final RdbOutput out;
  private final StreamWriter stream;

  /** The caller first writes the {@link #typeCode} and, in a file, the key. */
  public ValueWriter(RdbOutput out) {
    this.out = out;
    this.stream = new StreamWriter(out);
  }

  public static int typeCode(ValueType type) {
    return switch (type) {
      case STRING -> TypeCodes.STRING;
      case LIST -> TypeCodes.LIST;
      case SET -> TypeCodes.SET;
      case ZSET -> TypeCodes.ZSET;
      case HASH -> TypeCodes.HASH;
      case STREAM -> TypeCodes.STREAM_2;
      case PAGE, SYSTEM -> throw new IllegalArgumentException("not a client's value: " + type);
    };
  }

  @Override
  public void accept(ValuePart part) {
    switch (part) {
      case Start start -> out.count(start.size());
      case StringRange range -> out.bytes(range.bytes());
      case Element element -> out.string(element.bytes());
      case Scored scored -> {
        out.string(scored.member());
        out.littleEndian(Double.doubleToLongBits(scored.score()), Long.BYTES);
      }
      case HashField field -> {
        out.string(field.name());
        out.string(field.value());
      }
      case ValuePart.FieldValue later ->
          throw new IllegalArgumentException("a field must come whole");
      case StreamNode node -> stream.endNode();
      case StreamItem item -> stream.entry(item);
      case StreamState state -> stream.state(state);
      case Group group -> stream.group(group);
      case Delivery delivery -> stream.delivery(delivery);
      case GroupMember member -> stream.consumer(member);
      case Ownership owned -> stream.rawId(owned.id());
    }
  }
}
