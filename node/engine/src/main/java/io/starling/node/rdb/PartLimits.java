package io.starling.node.rdb;

import io.starling.node.rdb.ValuePart.Element;
import io.starling.node.rdb.ValuePart.GroupMember;
import io.starling.node.rdb.ValuePart.HashField;
import io.starling.node.rdb.ValuePart.Scored;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.node.rdb.ValuePart.StreamItem;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.ValueType;
import java.util.function.Consumer;

/**
 * Finds the parts that no node can store below feature level 3. It never refuses what a command can
 * write, or a backup would fail. Within a few bytes of a limit it may pass a part that the cluster
 * then refuses.
 */
final class PartLimits {
  /** The most that a write can add to a value, whatever else it does. */
  static final long WRITE_BYTES_MAX = 12L << 20;

  /** The size of the largest XADD. */
  static final long STREAM_ENTRY_BYTES_MAX = 15L << 20;

  /** A longer element of a stream entry is never stored as a number. */
  private static final int DIGITS_MAX = 18;

  private PartLimits() {}

  static void check(ValueType type, ValuePart part, Consumer<RdbException> refusals) {
    switch (part) {
      case Start start when type == ValueType.STRING ->
          limit("the string", start.size(), PartCodec.STRING_BYTES_MAX, refusals);
      case Element member when type == ValueType.SET ->
          hashed("an element", member.bytes(), refusals);

      case HashField field -> hashed("a field", field.name(), refusals);
      // These two are stored twice.
      case Scored scored ->
          limit("a member", scored.member().length, WRITE_BYTES_MAX / 2, refusals);
      case GroupMember consumer ->
          limit("the name of a consumer", consumer.name().length, WRITE_BYTES_MAX / 2, refusals);
      case StreamItem item -> {
        limit("a stream entry", item.weight(), STREAM_ENTRY_BYTES_MAX, refusals);
        limit(
            "the list of a stream entry's names",
            everyOther(item, 0),
            Entry.VALUE_LENGTH_MAX,
            refusals);
        limit(
            "the list of a stream entry's values",
            everyOther(item, 1),
            Entry.VALUE_LENGTH_MAX,
            refusals);
      }
      default -> {}
    }
  }

  private static void hashed(String what, byte[] name, Consumer<RdbException> refusals) {
    limit(what, (long) Integer.BYTES + name.length, Entry.VALUE_LENGTH_MAX, refusals);
  }

  /** At least so many bytes hold the names, or the values. */
  private static long everyOther(StreamItem item, int first) {
    long bytes = 1;
    for (int i = first; i < item.fields().size(); i += 2) {
      int length = item.fields().get(i).length;
      bytes += 1 + (length > DIGITS_MAX ? length : 0);
    }
    return bytes;
  }

  private static void limit(
      String what, long bytes, long bytesMax, Consumer<RdbException> refusals) {
    if (bytes > bytesMax) {
      refusals.accept(RdbException.tooLong(what, bytes, bytesMax));
    }
  }
}
