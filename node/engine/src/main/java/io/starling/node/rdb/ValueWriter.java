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
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.FieldDeadlines;
import io.starling.storage.entry.ValueType;
import java.util.function.Consumer;

/**
 * Writes the parts of one value as Redis 7.0 reads them, or Redis 7.4 if it is a hash with field
 * expiry. It holds nothing but the current node of a stream.
 */
public final class ValueWriter implements Consumer<ValuePart> {
  private final RdbOutput out;
  private final StreamWriter stream;

  /** The earliest deadline of a hash field. */
  private final long firstMillis;

  /** The caller first writes the {@link #typeCode} and, in a file, the key. */
  public ValueWriter(RdbOutput out) {
    this(out, EntryHeader.NEVER);
  }

  /** For the value of a head. */
  public ValueWriter(RdbOutput out, Entry head) {
    this(
        out,
        head.header().hasExpiringFields()
            ? FieldDeadlines.of(head.value()).firstMillis()
            : EntryHeader.NEVER);
  }

  private ValueWriter(RdbOutput out, long firstMillis) {
    this.firstMillis = Math.min(firstMillis, HashField.DEADLINE_MAX);
    this.out = out;
    this.stream = new StreamWriter(out);
  }

  public static int typeCode(EntryHeader head) {
    return head.hasExpiringFields() ? TypeCodes.EXPIRING_TABLE_2 : typeCode(head.type());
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
      case Start start -> {
        if (firstMillis != EntryHeader.NEVER) {
          out.littleEndian(firstMillis, Long.BYTES);
        }
        out.count(start.size());
      }
      case StringRange range -> out.bytes(range.bytes());
      case Element element -> out.string(element.bytes());
      case Scored scored -> {
        out.string(scored.member());
        out.littleEndian(Double.doubleToLongBits(scored.score()), Long.BYTES);
      }
      case HashField field -> {
        if (firstMillis != EntryHeader.NEVER) {
          out.number(field.expires() ? field.expireAtMillis() - firstMillis + 1 : 0);
        }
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
