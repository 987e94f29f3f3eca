package io.starling.node.command.paged;

import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.FieldDeadlines;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The value of one key, opened for one command: a few numbers and {@link Tree}s, whose meaning is
 * up to its type. The head holds the numbers and the roots, so a small value is a single entry.
 *
 * <p>A change must end with {@link #save}, {@link #saveOrDelete}, {@link #successor} or an
 * exception, because a large one passes pages to the view early. A command must not open a key
 * twice to change it.
 */
public final class PagedValue {
  static final byte ENCODING = 1;

  private final SegmentView view;
  private final Key key;
  private final ValueType type;
  private final PageFile file;
  private final List<Tree> trees = new ArrayList<>(3);
  private long[] numbers = new long[0];
  private long expireAtMillis = EntryHeader.NEVER;
  private boolean replaces;
  private @Nullable FieldDeadlines fieldDeadlines;

  private PagedValue(SegmentView view, Key key, ValueType type) {
    this.view = view;
    this.key = key;
    this.type = type;
    this.file = new PageFile(view);
  }

  /** The value of a key; null if it has none. Refuses another type with WRONGTYPE. */
  public static @Nullable PagedValue open(SegmentView view, Key key, ValueType type) {
    Entry head = view.get(key, type);
    return head == null ? null : of(view, key, head);
  }

  /** Like {@link #open}, but a missing key gives an empty value. */
  public static PagedValue openOrEmpty(SegmentView view, Key key, ValueType type) {
    PagedValue value = open(view, key, type);
    return value == null ? new PagedValue(view, key, type) : value;
  }

  /** Like {@link #openOrEmpty}, for a read that counts as a keyspace hit or miss. */
  public static PagedValue read(SegmentView view, Key key, ValueType type) {
    PagedValue value = open(view, key, type);
    view.countLookup(value != null);
    return value == null ? new PagedValue(view, key, type) : value;
  }

  /** An empty value without an expiry that replaces whatever the key holds when it is saved. */
  public static PagedValue replacing(SegmentView view, Key key, ValueType type) {
    PagedValue value = new PagedValue(view, key, type);
    value.replaces = true;
    return value;
  }

  /** Opens a head that the view has returned for this key. */
  public static PagedValue of(SegmentView view, Key key, Entry head) {
    PagedValue value = new PagedValue(view, key, head.header().type());
    value.expireAtMillis = head.header().expireAtMillis();
    ByteBuffer in = afterEncoding(head.value());
    if (head.header().hasExpiringFields()) {
      value.fieldDeadlines = FieldDeadlines.of(head.value());
      in.limit(in.limit() - FieldDeadlines.BYTES);
    }
    if (head.header().isPaged()) {
      value.file.readState(in);
    }
    value.numbers = new long[in.get()];
    for (int i = 0; i < value.numbers.length; i++) {
      value.numbers[i] = Varints.get(in);
    }
    while (in.hasRemaining()) {
      byte[] root = new byte[Varints.getInt(in)];
      in.get(root);
      value.trees.add(new Tree(view, value.file, new TreeNode(root)));
    }
    return value;
  }

  static ByteBuffer afterEncoding(byte[] head) {
    if (head[0] != ENCODING) {
      throw new RefusedException("the value has the unknown encoding " + head[0]);
    }
    return ByteBuffer.wrap(head).position(1);
  }

  /**
   * A value with the same numbers and expiry, and empty trees. Saving it replaces this one, whose
   * pages are then freed in the background.
   */
  public PagedValue successor() {
    saveIfPagesChanged();
    PagedValue next = replacing(view, key, type);
    next.numbers = numbers.clone();
    next.expireAtMillis = expireAtMillis;
    return next;
  }

  public SegmentView view() {
    return view;
  }

  /** See {@link SegmentView#charge}. */
  public void charge(long units) {
    view.charge(units);
  }

  public Key key() {
    return key;
  }

  /** One of its trees, counted from 0; empty until something is added. */
  public Tree tree(int index) {
    while (trees.size() <= index) {
      trees.add(new Tree(view, file, TreeNode.EMPTY));
    }
    return trees.get(index);
  }

  /** The number of elements of a collection. */
  public int size() {
    if (type == ValueType.LIST) {
      return new Sequence(this).size();
    }
    // The first tree of a sorted set is its index, which a compact one lacks.
    return tree(type == ValueType.ZSET ? 1 : 0).size();
  }

  int pageBytes() {
    return file.pageBytes();
  }

  /** Unlike {@link #tree}, adds no empty root to the head. */
  public int treeSize(int index) {
    return index < trees.size() ? trees.get(index).size() : 0;
  }

  /** One of its numbers, counted from 0; zero until it is set. */
  public long number(int index) {
    return index < numbers.length ? numbers[index] : 0;
  }

  public void setNumber(int index, long number) {
    if (index >= numbers.length) {
      numbers = Arrays.copyOf(numbers, index + 1);
    }
    numbers[index] = number;
  }

  public void setExpireAtMillis(long deadline) {
    expireAtMillis = deadline;
  }

  /** Null unless it is a hash with a field that has a deadline. */
  public @Nullable FieldDeadlines fieldDeadlines() {
    return fieldDeadlines;
  }

  public void setFieldDeadlines(@Nullable FieldDeadlines deadlines) {
    fieldDeadlines = deadlines;
  }

  /** Writes the changed pages and the head. */
  public void save() {
    Limits.check(key, 0);
    if (replaces) {
      view.set(key, new byte[0], EntryHeader.NEVER);
      replaces = false;
    }
    file.flush();
    view.update(
        key,
        head(),
        expireAtMillis,
        type.flags()
            | (file.exists() ? EntryHeader.PAGED : 0)
            | (fieldDeadlines == null ? 0 : EntryHeader.EXPIRING_FIELDS));
  }

  /**
   * Ends a change of a collection that cannot be empty: saves it and emits the event, or deletes
   * the key if it has no element.
   */
  public void saveOrDelete(EventClass eventClass, String event) {
    if (size() > 0) {
      save();
      view.notify(eventClass, event, key);
    } else if (view.header(key) != null || file.awaitsHead()) {
      if (!replaces) {
        view.notify(eventClass, event, key);
      }
      saveIfPagesChanged();
      view.delete(key);
      view.notify(EventClass.GENERIC, "del", key);
    }
  }

  /** Deletes a stored collection in O(1), with the events of a removal of all its elements. */
  public void delete(EventClass eventClass, String event) {
    view.notify(eventClass, event, key);
    saveIfPagesChanged();
    view.delete(key);
    view.notify(EventClass.GENERIC, "del", key);
  }

  /** A value is freed by what its stored head says. */
  private void saveIfPagesChanged() {
    if (file.awaitsHead()) {
      save();
    }
  }

  private byte[] head() {
    ByteBuffer start =
        ByteBuffer.allocate(2 + file.stateBytesMax() + numbers.length * Varints.BYTES_MAX)
            .put(ENCODING);
    if (file.exists()) {
      file.writeState(start);
    }
    start.put((byte) numbers.length);
    for (long number : numbers) {
      Varints.put(start, number);
    }
    int stored = trees.size();
    while (stored > 0 && trees.get(stored - 1).size() == 0) {
      stored--;
    }
    int length = start.position() + (fieldDeadlines == null ? 0 : FieldDeadlines.BYTES);
    for (int i = 0; i < stored; i++) {
      Tree tree = trees.get(i);
      length += Varints.length(tree.root().length()) + tree.root().length();
    }
    ByteBuffer head = ByteBuffer.allocate(length).put(start.flip());
    for (int i = 0; i < stored; i++) {
      Tree tree = trees.get(i);
      Varints.put(head, tree.root().length());
      head.put(tree.root().bytes());
    }
    if (fieldDeadlines != null) {
      fieldDeadlines.write(head);
    }
    return head.array();
  }
}
