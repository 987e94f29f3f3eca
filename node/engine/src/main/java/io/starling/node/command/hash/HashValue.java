package io.starling.node.command.hash;

import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.DictionaryBatch;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.TreeBatch;
import io.starling.node.rdb.ValuePart;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.FieldDeadlines;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A hash without its expired fields, opened for one command
 * (docs/design/collections.md#field-expiry).
 *
 * <p>Any number of fields can expire at once, so a command removes only a few. For the others it
 * stores a <i>watermark</i>: fields with a deadline up to it are gone, whatever the clock of a
 * later primary says.
 */
public final class HashValue {
  private static final int WATERMARK = 1;
  private static final int RECLAIMED_BY_COMMAND = 8;
  private static final long RECLAIMED_BYTES_MAX = 1 << 20;

  private final PagedValue value;
  private final Dictionary fields;

  /** How many stored fields have expired. */
  private int expired;

  private HashValue(PagedValue value) {
    this.value = value;
    this.fields = new Dictionary(value);
  }

  /** Opens a value for a command that reads it. */
  public static HashValue of(PagedValue value) {
    return open(value, 0);
  }

  static HashValue read(SegmentView view, List<byte[]> arguments) {
    return of(PagedValue.read(view, Key.of(arguments.get(1)), ValueType.HASH));
  }

  /** A write removes more expired fields than it can add, so they do not pile up in a busy hash. */
  static HashValue write(SegmentView view, List<byte[]> arguments) {
    return open(
        PagedValue.openOrEmpty(view, Key.of(arguments.get(1)), ValueType.HASH), arguments.size());
  }

  /** Removes about so many expired fields of a key. */
  public static void reclaim(SegmentView view, Key key, int fieldsMax) {
    HashValue _ = open(PagedValue.openOrEmpty(view, key, ValueType.HASH), fieldsMax);
  }

  /**
   * Shows a stored hash without a clock: fields may have deadlines in the past, but none that was
   * found expired.
   */
  public static void export(PagedValue value, Consumer<ValuePart> visitor) {
    HashValue hash = new HashValue(value);
    FieldDeadlines deadlines = value.fieldDeadlines();
    hash.expired = deadlines == null ? 0 : value.size() - deadlines.fields();
    visitor.accept(new ValuePart.Start(ValueType.HASH, hash.size()));
    hash.forEach(item -> {
      byte[] name = hash.fields.keyAt(item);
      visitor.accept(new ValuePart.HashField(name, item.value(), hash.deadlineOf(name)));
    });
  }

  private static HashValue open(PagedValue value, int toReclaim) {
    HashValue hash = new HashValue(value);
    FieldDeadlines deadlines = value.fieldDeadlines();
    return deadlines == null ? hash : hash.expireDue(deadlines, toReclaim);
  }

  private HashValue expireDue(FieldDeadlines stored, int toReclaim) {
    SegmentView view = value.view();
    long throughMillis = Math.max(view.nowMillis(), value.number(WATERMARK));
    if (stored.firstMillis() > throughMillis) {
      return this;
    }
    expired = deadlines().countThrough(throughMillis);
    value.setNumber(WATERMARK, deadlines().deadlineAt(expired - 1));
    int newlyExpired = stored.fields() - size();
    if ((newlyExpired == 0 && toReclaim == 0) || !view.mayExpireFields()) {
      return this;
    }
    // The driver of a transaction would have to fetch the pages of each field.
    removeExpired(view.isAtDriver() ? 0 : RECLAIMED_BY_COMMAND + toReclaim);
    view.countExpiredFields(newlyExpired);
    if (newlyExpired > 0) {
      save("hexpired");
    } else {
      summarize();
      value.save();
    }
    return size() > 0
        ? this
        : new HashValue(PagedValue.openOrEmpty(view, value.key(), ValueType.HASH));
  }

  private void removeExpired(int fieldsMax) {
    long bytes = 0;
    for (int left = Math.min(expired, fieldsMax); left > 0 && bytes < RECLAIMED_BYTES_MAX; left--) {
      byte[] field = deadlines().fieldAt(0);
      Cursor item = stored(field);
      bytes += (long) field.length + item.valueLength();
      fields.remove(item);
      deadlines().set(field, EntryHeader.NEVER);
      expired--;
    }
  }

  private Cursor stored(byte[] field) {
    Cursor item = fields.find(field);
    if (item == null) {
      throw new RefusedException("the value is damaged: a deadline has no field");
    }
    return item;
  }

  private DeadlineIndex deadlines() {
    return new DeadlineIndex(value);
  }

  /** With the expired fields that are still stored; see {@link #isLive}. */
  Dictionary fields() {
    return fields;
  }

  int size() {
    return fields.size() - expired;
  }

  boolean isLive(Cursor item) {
    return expired == 0 || !hasExpired(fields.keyAt(item));
  }

  private boolean hasExpired(byte[] field) {
    long deadline = expired == 0 ? EntryHeader.NEVER : deadlineOf(field);
    return deadline != EntryHeader.NEVER && deadline <= value.number(WATERMARK);
  }

  @Nullable Cursor find(byte[] field) {
    return hasExpired(field) ? null : fields.find(field);
  }

  boolean contains(byte[] field) {
    return find(field) != null;
  }

  public byte @Nullable [] get(byte[] field) {
    return hasExpired(field) ? null : fields.get(field);
  }

  long deadlineOf(byte[] field) {
    return deadlines().get(field);
  }

  void forEach(Consumer<Cursor> visitor) {
    for (Cursor item = fields.at(0); item.isValid(); item.next()) {
      if (isLive(item)) {
        visitor.accept(item);
      }
    }
  }

  /** Finds the fields by their ranks, from 0 to before {@link #size}. */
  IntFunction<Cursor> byRank() {
    value.view().hold((long) Integer.BYTES * expired);
    int[] skipped =
        IntStream.range(0, expired)
            .map(i -> stored(deadlines().fieldAt(i)).rank())
            .sorted()
            .toArray();
    return rank -> {
      int before = 0;
      for (int end = skipped.length; before < end; ) {
        int middle = (before + end) >>> 1;
        if (skipped[middle] - middle <= rank) {
          before = middle + 1;
        } else {
          end = middle;
        }
      }
      return fields.at((long) rank + before);
    };
  }

  /** Keeps the field's deadline, unless that has passed. */
  void put(byte[] field, byte[] mapped) {
    if (hasExpired(field)) {
      setDeadline(field, EntryHeader.NEVER);
    }
    fields.put(field, mapped);
  }

  /**
   * Sets fields, which alternate with their values from an index on, and removes their deadlines.
   */
  void putAll(List<byte[]> pairs, int from) {
    for (int i = from; i < pairs.size() && value.fieldDeadlines() != null; i += 2) {
      setDeadline(pairs.get(i), EntryHeader.NEVER);
    }
    if (pairs.size() < 2 * TreeBatch.WORTHWHILE) {
      for (int i = from; i < pairs.size(); i += 2) {
        fields.put(pairs.get(i), pairs.get(i + 1));
      }
      return;
    }
    value.view().expectWork(TreeBatch.CHANGE_UNITS * pairs.size() / 2);
    DictionaryBatch batch = new DictionaryBatch(fields);
    for (int i = from; i < pairs.size(); i += 2) {
      batch.put(pairs.get(i), pairs.get(i + 1));
    }
    batch.finish();
  }

  /** Gives a stored field a deadline in the future, or none. */
  void setDeadline(byte[] field, long deadline) {
    if (hasExpired(field)) {
      expired--;
    }
    // The watermark is that of a faster clock, and would hide this field too.
    while (expired > 0 && deadline != EntryHeader.NEVER && deadline <= value.number(WATERMARK)) {
      removeExpired(expired);
    }
    deadlines().set(field, deadline);
  }

  /** Returns how many of the fields were there. */
  int removeAll(List<byte[]> names) {
    int before = size();
    if (deadlines().size() > 0) {
      names.forEach(field -> setDeadline(field, EntryHeader.NEVER));
    }
    fields.removeAll(names);
    return before - size();
  }

  /** Ends a change with its event. A hash without fields is deleted. */
  void save(String event) {
    summarize();
    if (size() == 0 && expired > 0) {
      value.delete(EventClass.HASH, event);
    } else {
      value.saveOrDelete(EventClass.HASH, event);
    }
  }

  private void summarize() {
    if (expired == 0 && value.number(WATERMARK) != 0) {
      value.setNumber(WATERMARK, 0);
    }
    deadlines().summarize(size());
  }
}
