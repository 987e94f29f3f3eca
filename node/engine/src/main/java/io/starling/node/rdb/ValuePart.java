package io.starling.node.rdb;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.ValueType;
import java.util.List;

/**
 * A bounded part of a value. A value is a {@link Start} and then the parts of its type. Arrays must
 * not be modified.
 *
 * <p>A stream has the order of the RDB format: {@code (StreamNode StreamItem*)* StreamState (Group
 * Delivery* (GroupMember Ownership*)*)*}. Each part names its group and consumer, so the sequence
 * can be cut anywhere.
 */
public sealed interface ValuePart {
  /**
   * What {@link #weight} counts for a part, and for each field of a stream entry, besides the
   * content.
   */
  int OVERHEAD_BYTES = 16;

  /** About how many bytes the part takes, for bounding a batch. */
  default long weight() {
    return OVERHEAD_BYTES
        + switch (this) {
          case Start start -> 0L;
          case StringRange range -> range.bytes().length;
          case Element element -> element.bytes().length;
          case Scored scored -> scored.member().length;
          case HashField field -> (long) field.name().length + field.value().length;
          case FieldValue later -> later.value().length;
          case StreamNode node -> 0L;
          case StreamItem item ->
              item.fields().stream().mapToLong(field -> (long) OVERHEAD_BYTES + field.length).sum();
          case StreamState state -> 0L;
          case Group group -> group.name().length;
          case Delivery delivery -> delivery.group().length;
          case GroupMember member -> (long) member.group().length + member.name().length;
          case Ownership owned -> (long) owned.group().length + owned.consumer().length;
        };
  }

  /**
   * A count that {@link ValueReader} does not know in advance. {@link ValueWriter} needs all
   * counts.
   */
  long UNCOUNTED = -1;

  /**
   * Begins a value. The size counts the bytes of a string, the nodes of a stream, or else the
   * elements.
   */
  record Start(ValueType type, long size) implements ValuePart {}

  /** The next bytes of a string. Even an empty string has one range. */
  record StringRange(long offset, byte[] bytes) implements ValuePart {
    /** The length of the ranges of a string that does not come whole. */
    public static final int BYTES = 256 << 10;
  }

  /** An element of a list or set. */
  record Element(byte[] bytes) implements ValuePart {}

  record Scored(byte[] member, double score) implements ValuePart {}

  /** A field of a hash. Its deadline is positive, or {@link EntryHeader#NEVER}. */
  record HashField(byte[] name, byte[] value, long expireAtMillis) implements ValuePart {
    /** The latest deadline that Redis' format holds, in the year 10889. */
    public static final long DEADLINE_MAX = (1L << 48) - 1;

    public HashField {
      RdbException.require(expireAtMillis >= 0, "the deadline of a field is negative");
      expireAtMillis = Math.min(expireAtMillis, DEADLINE_MAX);
    }

    public HashField(byte[] name, byte[] value) {
      this(name, value, EntryHeader.NEVER);
    }

    public boolean expires() {
      return expireAtMillis != EntryHeader.NEVER;
    }
  }

  /**
   * The value of a field that an earlier {@link HashField} left empty, because the two together
   * exceed a request. Only a loader makes one.
   *
   * @param nameHash the place of the field in the stored order
   * @param nameDigest the SHA-256 of its name
   */
  record FieldValue(int nameHash, byte[] nameDigest, byte[] value) implements ValuePart {}

  /** Begins stream entries that are encoded together. */
  record StreamNode() implements ValuePart {}

  /** A stream entry, with its field names and values in turn. */
  record StreamItem(ItemId id, List<byte[]> fields) implements ValuePart {}

  record StreamState(ItemId lastGenerated, ItemId maxDeleted, long entriesAdded, long groups)
      implements ValuePart {}

  /** A consumer group. {@code entriesRead} is -1 if it is unknown. */
  record Group(byte[] name, ItemId lastDelivered, long entriesRead, long pending, long consumers)
      implements ValuePart {}

  /** A pending entry. Exactly one {@link Ownership} follows for it. */
  record Delivery(byte[] group, ItemId id, long atMillis, long count) implements ValuePart {}

  /** A consumer. */
  record GroupMember(byte[] group, byte[] name, long seenAtMillis, long pending)
      implements ValuePart {}

  record Ownership(byte[] group, byte[] consumer, ItemId id) implements ValuePart {}

  /** A stream ID. Both numbers are unsigned. */
  record ItemId(long millis, long sequence) {
    static final ItemId ZERO = new ItemId(0, 0);

    boolean isAfter(ItemId other) {
      return millis == other.millis
          ? Long.compareUnsigned(sequence, other.sequence) > 0
          : Long.compareUnsigned(millis, other.millis) > 0;
    }
  }
}
