package io.starling.node.rdb;

import static io.starling.node.rdb.ValuePart.UNCOUNTED;

import io.starling.node.rdb.ValuePart.Delivery;
import io.starling.node.rdb.ValuePart.Element;
import io.starling.node.rdb.ValuePart.FieldValue;
import io.starling.node.rdb.ValuePart.Group;
import io.starling.node.rdb.ValuePart.GroupMember;
import io.starling.node.rdb.ValuePart.HashField;
import io.starling.node.rdb.ValuePart.ItemId;
import io.starling.node.rdb.ValuePart.Ownership;
import io.starling.node.rdb.ValuePart.Scored;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.node.rdb.ValuePart.StreamItem;
import io.starling.node.rdb.ValuePart.StreamNode;
import io.starling.node.rdb.ValuePart.StreamState;
import io.starling.node.rdb.ValuePart.StringRange;
import io.starling.storage.entry.ValueType;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes each part as a tag and its fields. Unlike an RDB value, such a sequence can be cut
 * between any two parts.
 */
public final class PartCodec {

  static final long STRING_BYTES_MAX = 512L << 20;

  private static final int PART_UNITS = 4;

  private PartCodec() {}

  /** Counts are left out: a loader needs none. */
  public static void write(ValuePart part, RdbOutput out) {
    Fields to = new Fields(out);
    switch (part) {
      case Start it -> to.tag('^').number(it.type().flags());
      case StringRange it -> to.tag('r').number(it.offset()).string(it.bytes());
      case Element it -> to.tag('e').string(it.bytes());
      case Scored it -> to.tag('z').string(it.member()).number(Double.doubleToLongBits(it.score()));
      case HashField it when it.expires() ->
          to.tag('x').string(it.name()).string(it.value()).number(it.expireAtMillis());
      case HashField it -> to.tag('h').string(it.name()).string(it.value());
      case FieldValue it ->
          to.tag('v').number(it.nameHash()).string(it.nameDigest()).string(it.value());
      case StreamNode it -> to.tag('n');
      case StreamItem it -> {
        to.tag('i').id(it.id()).number(it.fields().size());
        it.fields().forEach(out::string);
      }
      case StreamState it ->
          to.tag('s').id(it.lastGenerated()).id(it.maxDeleted()).number(it.entriesAdded());
      case Group it ->
          to.tag('g').string(it.name()).id(it.lastDelivered()).number(it.entriesRead());
      case Delivery it ->
          to.tag('d').string(it.group()).id(it.id()).number(it.atMillis()).number(it.count());
      case GroupMember it ->
          to.tag('c').string(it.group()).string(it.name()).number(it.seenAtMillis());
      case Ownership it -> to.tag('o').string(it.group()).string(it.consumer()).id(it.id());
    }
  }

  /** Reads the next part from untrusted bytes. */
  public static ValuePart read(RdbInput in) {
    in.charge(PART_UNITS);
    return decode(in);
  }

  private static ValuePart decode(RdbInput in) {
    return switch (in.unsignedByte()) {
      case '^' -> new Start(ValueType.ofFlags((int) in.number()), UNCOUNTED);
      case 'r' -> range(in.count(), in.string());
      case 'e' -> new Element(in.string());
      case 'z' -> ValueReader.scored(in.string(), Double.longBitsToDouble(in.number()));
      case 'h' -> new HashField(in.string(), in.string());
      case 'x' -> new HashField(in.string(), in.string(), in.number());
      case 'v' -> new FieldValue((int) in.number(), in.string(), in.string());
      case 'n' -> new StreamNode();
      case 'i' -> new StreamItem(id(in), fields(in));
      case 's' -> new StreamState(id(in), id(in), in.number(), UNCOUNTED);
      case 'g' -> new Group(in.string(), id(in), in.number(), UNCOUNTED, UNCOUNTED);
      case 'd' -> new Delivery(in.string(), id(in), in.number(), in.number());
      case 'c' -> new GroupMember(in.string(), in.string(), in.number(), UNCOUNTED);
      case 'o' -> new Ownership(in.string(), in.string(), id(in));
      default -> throw RdbException.damaged("unknown part");
    };
  }

  private static StringRange range(long offset, byte[] bytes) {
    RdbException.require(offset <= STRING_BYTES_MAX - bytes.length, "a string is too long");
    return new StringRange(offset, bytes);
  }

  private static ItemId id(RdbInput in) {
    return new ItemId(in.number(), in.number());
  }

  private static List<byte[]> fields(RdbInput in) {
    long count = in.count();
    RdbException.require(count > 0 && count % 2 == 0, "a stream entry lacks a field or a value");
    List<byte[]> fields = new ArrayList<>();
    while (fields.size() < count) {
      fields.add(in.string());
    }
    return fields;
  }

  private record Fields(RdbOutput out) {
    Fields tag(char tag) {
      out.unsignedByte(tag);
      return this;
    }

    Fields number(long number) {
      out.number(number);
      return this;
    }

    Fields string(byte[] bytes) {
      out.string(bytes);
      return this;
    }

    Fields id(ItemId id) {
      return number(id.millis()).number(id.sequence());
    }
  }
}
