package io.starling.node.rdb;

import io.starling.node.rdb.ValuePart.Delivery;
import io.starling.node.rdb.ValuePart.Group;
import io.starling.node.rdb.ValuePart.GroupMember;
import io.starling.node.rdb.ValuePart.ItemId;
import io.starling.node.rdb.ValuePart.Ownership;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.node.rdb.ValuePart.StreamItem;
import io.starling.node.rdb.ValuePart.StreamNode;
import io.starling.node.rdb.ValuePart.StreamState;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.ValueType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads one stream. A node is a base ID and a listpack: the counts of live and deleted entries,
 * shared field names, a zero, and the entries. An entry has flags, its ID relative to the base, its
 * fields, and the number of those elements.
 */
final class StreamReader {
  static final int SHARED_NAMES = 2;
  static final int ID_BYTES = 2 * Long.BYTES;
  private static final int DELETED = 1;
  private static final int DIGITS_MAX = 20;

  /** Bounds the memory for the names, and for the values, of one entry. */
  private static final long FIELDS_BYTES_MAX = 2L * Entry.VALUE_LENGTH_MAX;

  /** Gets the pending entries that XNACK has released. Redis shows them with this name too. */
  private static final byte[] NO_CONSUMER = {};

  private static final String BAD_NODE = "a stream node is malformed";

  private final int code;
  private final RdbInput in;
  private final Consumer<ValuePart> visitor;
  private ItemId first = ItemId.ZERO;
  private ItemId last = ItemId.ZERO;
  private long length;
  private boolean oversized;

  StreamReader(int code, RdbInput in, Consumer<ValuePart> visitor) {
    this.code = code;
    this.in = in;
    this.visitor = visitor;
  }

  void read() {
    long nodes = in.count();
    visitor.accept(new Start(ValueType.STREAM, nodes));
    for (long i = 0; i < nodes; i++) {
      node();
    }
    StreamState state = state();
    visitor.accept(state);
    for (long i = 0; i < state.groups(); i++) {
      group(state);
    }
    if (code >= TypeCodes.STREAM_4) {
      skipIdempotency();
    }
  }

  /** Two settings, the recent message IDs of each producer, and two counters. */
  private void skipIdempotency() {
    in.number();
    in.number();
    long records = 0;
    for (long producers = in.count(); producers > 0; producers--) {
      in.skipString();
      for (long left = in.count(); left > 0; left--, records++) {
        in.skipString();
        id();
      }
    }
    in.number();
    in.number();
    if (records > 0) {
      in.reportLoss(RdbVisitor.IDEMPOTENCY_LOST);
    }
  }

  private void node() {
    RdbInput key = in.openString();
    ItemId base = rawId(key);
    key.requireEnd();
    Elements node = PackedElements.listpack(in);
    long lengthAfter = length + count(node);
    long deleted = count(node);
    List<byte[]> names = strings(node, count(node));
    RdbException.require(integer(node) == 0, BAD_NODE);
    visitor.accept(new StreamNode());
    for (long left = lengthAfter - length + deleted; left > 0; left--) {
      entry(node, base, names);
    }
    RdbException.require(node.poll() == null && length == lengthAfter, BAD_NODE);
  }

  private void entry(Elements node, ItemId base, List<byte[]> names) {
    long flags = integer(node);
    ItemId id = new ItemId(base.millis() + integer(node), base.sequence() + integer(node));
    boolean shared = (flags & SHARED_NAMES) != 0;
    List<byte[]> stored = strings(node, shared ? names.size() : 2 * count(node));
    RdbException.require(
        !stored.isEmpty() && integer(node) == stored.size() + (shared ? 3L : 4L), BAD_NODE);
    if ((flags & DELETED) == 0) {
      RdbException.require(id.isAfter(last), "stream IDs are out of order");
      if (length++ == 0) {
        first = id;
      }
      last = id;
      if (!oversized) {
        visitor.accept(new StreamItem(id, shared ? interleave(names, stored) : stored));
      }
    }
  }

  private StreamState state() {
    long stated = in.count();
    if (stated != length) {
      in.refuse(RdbException.damaged("a stream counts " + stated + " entries and has " + length));
    }
    ItemId generated = id();
    RdbException.require(!last.isAfter(generated), "a stream has entries above its last ID");
    if (code == TypeCodes.STREAM_1) {
      return new StreamState(generated, ItemId.ZERO, length, in.count());
    }
    id(); // The first ID follows from the entries.
    return new StreamState(generated, id(), in.number(), in.count());
  }

  private void group(StreamState state) {
    byte[] name = in.string();
    ItemId delivered = id();
    long read = code == TypeCodes.STREAM_1 ? entriesUpTo(delivered, state) : in.number();
    long pending = in.count();
    visitor.accept(new Group(name, delivered, read, pending, ValuePart.UNCOUNTED));
    for (long i = 0; i < pending; i++) {
      visitor.accept(new Delivery(name, rawId(in), in.littleEndian(Long.BYTES), in.number()));
    }
    boolean hasUnnamed = false;
    for (long consumers = in.count(); consumers > 0; consumers--) {
      byte[] consumer = in.string();
      hasUnnamed |= consumer.length == 0;
      pending -= consumer(name, consumer);
    }
    if (code >= TypeCodes.STREAM_5) {
      pending -= released(name, hasUnnamed);
    }
    RdbException.require(pending == 0, "pending entries do not match their consumers");
  }

  /** Returns their number. They have been idle since 1970, so the next claim takes them. */
  private long released(byte[] group, boolean hasUnnamed) {
    long count = in.count();
    if (count > 0 && !hasUnnamed) {
      visitor.accept(new GroupMember(group, NO_CONSUMER, 0, count));
    }
    for (long i = 0; i < count; i++) {
      visitor.accept(new Ownership(group, NO_CONSUMER, rawId(in)));
    }
    return count;
  }

  /** Returns the number of its pending entries. */
  private long consumer(byte[] group, byte[] name) {
    long seenAtMillis = in.littleEndian(Long.BYTES);
    if (code >= TypeCodes.STREAM_3) {
      in.littleEndian(Long.BYTES); // The time of its last successful read, which Redis 7.0 lacks.
    }
    long pending = in.count();
    visitor.accept(new GroupMember(group, name, seenAtMillis, pending));
    for (long i = 0; i < pending; i++) {
      visitor.accept(new Ownership(group, name, rawId(in)));
    }
    return pending;
  }

  /** Version 1 lacks this count. It can be told only at the two ends of the stream. */
  private long entriesUpTo(ItemId id, StreamState state) {
    if (length == 0 || id.equals(state.lastGenerated())) {
      return length;
    }
    if (id.isAfter(first)) {
      return -1;
    }
    return id.equals(first) ? 1 : 0;
  }

  private ItemId id() {
    return new ItemId(in.number(), in.number());
  }

  private static ItemId rawId(RdbInput from) {
    return new ItemId(from.bigEndian(Long.BYTES), from.bigEndian(Long.BYTES));
  }

  private List<byte[]> strings(Elements node, long count) {
    List<byte[]> strings = new ArrayList<>();
    long bytes = 0;
    while (strings.size() < count) {
      strings.add(node.next());
      bytes += ValuePart.OVERHEAD_BYTES + strings.getLast().length;
      if (bytes > FIELDS_BYTES_MAX && !in.takesLong(bytes)) {
        oversized = true;
        in.refuse(RdbException.tooLong("a stream entry", bytes, FIELDS_BYTES_MAX));
        for (long left = count - strings.size(); left > 0; left--) {
          node.next();
        }
        return Collections.nCopies((int) Math.min(count, Integer.MAX_VALUE), new byte[0]);
      }
    }
    return strings;
  }

  private static List<byte[]> interleave(List<byte[]> names, List<byte[]> values) {
    List<byte[]> fields = new ArrayList<>(2 * names.size());
    for (int i = 0; i < names.size(); i++) {
      fields.add(names.get(i));
      fields.add(values.get(i));
    }
    return fields;
  }

  private static long count(Elements node) {
    long count = integer(node);
    RdbException.require(count >= 0 && count <= Integer.MAX_VALUE, BAD_NODE);
    return count;
  }

  private static long integer(Elements node) {
    byte[] text = node.next();
    RdbException.require(text.length <= DIGITS_MAX, BAD_NODE);
    try {
      return Long.parseLong(new String(text, StandardCharsets.US_ASCII));
    } catch (NumberFormatException malformed) {
      throw RdbException.damaged(BAD_NODE);
    }
  }
}
