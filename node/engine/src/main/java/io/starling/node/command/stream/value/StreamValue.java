package io.starling.node.command.stream.value;

import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentView;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.paged.TreeSlice;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A stream, opened for one command. Unlike other collections it may exist and be empty. */
public final class StreamValue {
  /** Numbers of the value, after those of {@link EntryLog}. An ID takes two. */
  private static final int LAST_GENERATED_ID = 2;

  private static final int ENTRIES_ADDED = 4;
  private static final int MAX_DELETED_ID = 5;
  private static final int LAST_NUMBER = 7;

  private static final int DESTROYED_GROUPS = 8;
  private static final int GROUP_TREE = 2;

  /** Lists the numbers of destroyed groups that still have items. */
  private static final long DESTROYED_SECTION = Long.MAX_VALUE;

  private static final int FREED_AT_ONCE = 20_000;
  private static final int FREED_PER_WRITE = 64;

  private final SegmentView view;
  private final int groupItemsWhenOpened;
  private PagedValue value;
  private EntryLog entries;

  private StreamValue(SegmentView view, PagedValue value) {
    this.view = view;
    this.value = value;
    this.entries = new EntryLog(value);
    this.groupItemsWhenOpened = value.treeSize(GROUP_TREE);
  }

  /** Null if the key is missing. Refuses another type with WRONGTYPE. */
  public static @Nullable StreamValue open(SegmentView view, Key key) {
    PagedValue value = PagedValue.open(view, key, ValueType.STREAM);
    return value == null ? null : new StreamValue(view, value);
  }

  /** Like {@link #open}, and counts a keyspace hit or miss. */
  public static @Nullable StreamValue read(SegmentView view, Key key) {
    StreamValue stream = open(view, key);
    view.countLookup(stream != null);
    return stream;
  }

  public static StreamValue openOrEmpty(SegmentView view, Key key) {
    return new StreamValue(view, PagedValue.openOrEmpty(view, key, ValueType.STREAM));
  }

  public EntryLog entries() {
    return entries;
  }

  /** The number of pages as it was last saved, with the head as one. */
  public int pageCount() {
    Entry head = view.get(value.key());
    return head != null && head.header().isPaged()
        ? 1 + PageExtent.ofHead(head.value()).pageCount()
        : 1;
  }

  public StreamId lastGeneratedId() {
    return id(LAST_GENERATED_ID);
  }

  public void setLastGeneratedId(StreamId id) {
    setId(LAST_GENERATED_ID, id);
  }

  /** The highest ID that XDEL has removed; 0-0 if there is none. */
  public StreamId maxDeletedId() {
    return id(MAX_DELETED_ID);
  }

  public void setMaxDeletedId(StreamId id) {
    setId(MAX_DELETED_ID, id);
  }

  public long entriesAdded() {
    return value.number(ENTRIES_ADDED);
  }

  public void setEntriesAdded(long count) {
    value.setNumber(ENTRIES_ADDED, count);
  }

  /** Adds an entry whose ID is above the last generated one. */
  public void append(StreamEntry entry) {
    entries.append(entry, view.services());
    setLastGeneratedId(entry.id());
    setEntriesAdded(entriesAdded() + 1);
  }

  public void delete(StreamId id) {
    if (entries.delete(id) && id.isAfter(maxDeletedId())) {
      setMaxDeletedId(id);
    }
  }

  /**
   * Removes existing entries. An earlier result of {@link #entries} must not be used afterwards.
   */
  public void removeOldest(int count) {
    if (count == 0) {
      return;
    }
    if (count > entries.size() / 2) {
      List<TreeSlice> kept = new ArrayList<>(entries.withoutOldest(count));
      kept.add(TreeSlice.startingAt(value.tree(GROUP_TREE), 0));
      if (TreeSlice.isWorthCopying(kept, count)) {
        value = value.successor();
        entries = new EntryLog(value);
        for (int tree = 0; tree < kept.size(); tree++) {
          kept.get(tree).forEach(value.tree(tree)::put);
        }
        return;
      }
    }
    entries.removeOldest(count);
  }

  public int groupCount() {
    return groupDirectory().size();
  }

  /** In the order of their names. */
  public List<ConsumerGroup> groups() {
    return groupDirectory().toList((name, stored) -> ConsumerGroup.decode(this, name, stored));
  }

  public @Nullable ConsumerGroup group(byte[] name) {
    byte[] stored = groupDirectory().get(name);
    return stored == null ? null : ConsumerGroup.decode(this, name, stored);
  }

  /** The group with an existing rank. */
  public ConsumerGroup groupAt(int rank) {
    return Objects.requireNonNull(group(groupDirectory().keyAt(rank)));
  }

  /** Adds a group with an unused name. */
  public void createGroup(byte[] name, GroupPosition position) {
    new ConsumerGroup(this, name, newNumber(), position).moveTo(position);
  }

  public void save() {
    freeDestroyedGroups();
    value.save();
  }

  public void save(String event) {
    save();
    emit(event);
  }

  /** Emits a keyspace notification. */
  public void emit(String event) {
    view.notify(EventClass.STREAM, event, value.key());
  }

  /** Frees the items of a destroyed group. Later writes free what is too much for one request. */
  void discardGroup(long number) {
    if (section(number).removeAtMost(FREED_AT_ONCE) == FREED_AT_ONCE) {
      section(DESTROYED_SECTION).put(SortableNumbers.encode(number), Tree.EMPTY);
      value.setNumber(DESTROYED_GROUPS, value.number(DESTROYED_GROUPS) + 1);
    }
  }

  /** Frees more items than this command has added, so that leftovers cannot pile up. */
  private void freeDestroyedGroups() {
    int left = FREED_PER_WRITE + Math.max(0, value.treeSize(GROUP_TREE) - groupItemsWhenOpened);
    while (left > 0 && value.number(DESTROYED_GROUPS) > 0) {
      byte[] first = section(DESTROYED_SECTION).keyAt(0);
      left -= section(SortableNumbers.read(ByteBuffer.wrap(first))).removeAtMost(left);
      if (left > 0) {
        section(DESTROYED_SECTION).remove(first);
        value.setNumber(DESTROYED_GROUPS, value.number(DESTROYED_GROUPS) - 1);
      }
    }
  }

  Section groupDirectory() {
    return section(0);
  }

  Section section(long... path) {
    return new Section(value.tree(GROUP_TREE), path);
  }

  /** A positive number for a new group or consumer. */
  long newNumber() {
    value.setNumber(LAST_NUMBER, value.number(LAST_NUMBER) + 1);
    return value.number(LAST_NUMBER);
  }

  private StreamId id(int index) {
    return new StreamId(value.number(index), value.number(index + 1));
  }

  private void setId(int index, StreamId id) {
    value.setNumber(index, id.millis());
    value.setNumber(index + 1, id.sequence());
  }
}
