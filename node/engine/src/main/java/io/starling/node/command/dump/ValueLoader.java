package io.starling.node.command.dump;

import io.starling.node.command.HeldBytes;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.bulk.MemberTable;
import io.starling.node.command.hash.DeadlineIndex;
import io.starling.node.command.list.ListValue;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.DictionaryBatch;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.node.command.string.StringValue;
import io.starling.node.command.zset.SortedSetValue;
import io.starling.node.command.zset.SortedSetWriter;
import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbInput;
import io.starling.node.rdb.ValuePart;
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
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.FeatureLevel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * Adds parts to the value of a key, within one request. A large value is loaded by one loader after
 * another, each with the next parts; all state is in the key. Clients must be kept from the key
 * until it is complete.
 *
 * <p>A duplicate or a part out of place gives an {@link RdbException}, and the caller must then
 * refuse the command. The loader emits no events of its own.
 */
public final class ValueLoader implements Consumer<ValuePart> {
  private static final int BYTES_PER_UNIT = 32;

  private final SegmentView view;
  private final Key key;
  private @Nullable ValueType type;
  private @Nullable PagedValue collection;
  private @Nullable SortedSetValue sortedSet;
  private @Nullable StreamLoader stream;
  private @Nullable StringValue string;
  private @Nullable DictionaryBatch batch;

  /** The size that the dictionary has after the batch, unless it has a duplicate. */
  private long expectedSize;

  /** The members of a sorted set that was empty. They are stored at the end. */
  private @Nullable MemberTable members;

  /** Continues the key's value, unless the first part is a {@link Start}, which deletes it. */
  public ValueLoader(SegmentView view, Key key) {
    Limits.check(key, 0);
    this.view = view;
    this.key = key;
    EntryHeader header = view.header(key);
    this.type = header == null ? null : header.type();
  }

  /** Lets an input have elements longer than an entry, as far as the view allows them. */
  static RdbInput admitLongElements(SegmentView view, RdbInput in) {
    return in.withLongElements(length -> {
      view.checkValue(length);
      // The element, and its copy as a key.
      HeldBytes.checkRoom(view, 2 * length);
    });
  }

  @Override
  public void accept(ValuePart part) {
    view.charge(1 + part.weight() / BYTES_PER_UNIT);
    switch (part) {
      case Start start -> start(start);
      case StringRange range -> write(range);
      case Element element -> add(element.bytes());
      case HashField field -> add(field);
      case ValuePart.FieldValue later -> fill(later);
      case Scored scored -> add(scored);
      case StreamNode node -> stream();
      case StreamItem item -> stream().append(item);
      case StreamState state -> stream().setState(state);
      case Group group -> stream().addGroup(group);
      case Delivery delivery -> stream().addPending(delivery);
      case GroupMember member -> stream().addConsumer(member);
      case Ownership owned -> stream().assign(owned);
    }
  }

  /**
   * Stores what was added. A {@link Start} alone creates no key, so it must come together with the
   * next part.
   *
   * @param expireAtMillis {@link EntryHeader#NEVER} for all but the last piece, or the key may
   *     expire in between
   * @return whether the value has content. The key is gone all the same if its fields have expired
   */
  public boolean save(long expireAtMillis) {
    finishBatch();
    if (sortedSet != null && members != null) {
      SortedSetWriter.fill(sortedSet, members.toBuffer());
      members = null;
    }
    if (collection != null) {
      if (type == ValueType.HASH) {
        new DeadlineIndex(collection).summarize(collection.size());
      }
      collection.save();
    } else if (stream != null) {
      stream.save();
    } else if (string != null) {
      string.save();
    }
    EntryHeader header = view.header(key);
    if (header != null && header.expireAtMillis() != expireAtMillis) {
      view.update(
          key, Objects.requireNonNull(view.get(key)).value(), expireAtMillis, header.valueFlags());
    }
    return header != null || collection != null;
  }

  private void start(Start start) {
    RdbException.require(
        collection == null && stream == null && string == null, "a value starts twice");
    if (start.type() == ValueType.STRING && start.size() > StringValue.LENGTH_MAX) {
      throw new RefusedException(
          "a string needs " + start.size() + " bytes; the limit is " + StringValue.LENGTH_MAX);
    }
    view.delete(key);
    type = start.type();
    if (type == ValueType.STRING
        && start.size() > Entry.VALUE_LENGTH_MAX
        && view.featureLevel() >= FeatureLevel.ELASTIC) {
      view.checkValue(start.size());
      string = StringValue.replacingWithLong(view, key);
    }
  }

  private void write(StringRange range) {
    expect(ValueType.STRING);
    if (string == null && range.offset() == 0) {
      StringValue.check(view, key, range.bytes());
      StringValue.set(view, key, range.bytes(), EntryHeader.NEVER);
      return;
    }
    if (string == null) {
      string = StringValue.open(view, key);
    }
    RdbException.require(
        range.offset() == string.length(), "the ranges of a string are out of order");
    string.write(range.offset(), range.bytes());
  }

  private void add(byte[] element) {
    if (type == ValueType.LIST) {
      ListValue list = new ListValue(collection(ValueType.LIST));
      list.insert(list.size(), element);
    } else {
      put(ValueType.SET, element, Tree.EMPTY);
    }
  }

  private void put(ValueType wanted, byte[] name, byte[] value) {
    PagedValue target = collection(wanted);
    if (batch == null) {
      batch = new DictionaryBatch(new Dictionary(target));
      expectedSize = target.size();
    }
    batch.put(name, value);
    expectedSize++;
  }

  private void finishBatch() {
    if (batch != null && collection != null) {
      batch.finish();
      batch = null;
      RdbException.require(
          collection.size() == expectedSize,
          type == ValueType.SET ? "a set has a member twice" : "a hash has a field twice");
    }
  }

  private void fill(ValuePart.FieldValue later) {
    finishBatch();
    Dictionary hash = new Dictionary(collection(ValueType.HASH));
    List<byte[]> names = new ArrayList<>();
    long _ =
        hash.scan(
            later.nameHash(),
            item -> {
              names.add(hash.keyAt(item));
              return false;
            });
    names.removeIf(name -> !Arrays.equals(DigestUtils.sha256(name), later.nameDigest()));
    RdbException.require(names.size() == 1, "a value has no field");
    hash.put(names.getFirst(), later.value());
  }

  private void add(HashField field) {
    put(ValueType.HASH, field.name(), field.value());
    if (field.expires()) {
      new DeadlineIndex(collection(ValueType.HASH)).set(field.name(), field.expireAtMillis());
    }
  }

  private void add(Scored scored) {
    if (sortedSet == null) {
      sortedSet = new SortedSetValue(collection(ValueType.ZSET));
      members = sortedSet.size() == 0 ? new MemberTable(view) : null;
    }
    RdbException.require(
        members != null
            ? members.addIfAbsent(scored.member(), scored.score()) == MemberTable.ABSENT
            : Double.isNaN(sortedSet.score(scored.member())),
        "a sorted set has a member twice");
    if (members == null) {
      sortedSet.add(scored.member(), scored.score());
    }
  }

  private PagedValue collection(ValueType wanted) {
    expect(wanted);
    if (collection == null) {
      collection = PagedValue.openOrEmpty(view, key, wanted);
    }
    return collection;
  }

  private StreamLoader stream() {
    expect(ValueType.STREAM);
    if (stream == null) {
      stream = new StreamLoader(StreamValue.openOrEmpty(view, key));
    }
    return stream;
  }

  private void expect(ValueType wanted) {
    RdbException.require(type == wanted, "a part does not continue the key's value");
  }
}
