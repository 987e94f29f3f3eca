package io.starling.node.command.string;

import io.starling.node.command.EventClass;
import io.starling.node.command.HeldBytes;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.FeatureLevel;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The string of one key, opened for one command. A missing key is an empty string.
 *
 * <p>A string that is set whole is one entry, if it fits. The first edit that leaves it longer than
 * a few pages converts it to {@link Chunks}; from then on an access costs what it reads or changes.
 * An edit must end with {@link #save} or an exception.
 */
public final class StringValue {
  /** The highest {@code proto-max-bulk-len}. */
  public static final int LENGTH_MAX = 512 << 20;

  private static final int FLAT_PAGES_MAX = 4;
  private static final int READ_BYTES_PER_UNIT = 128;

  /** The store verifies about this much to read any range of an entry. */
  private static final int RANGE_OVERHEAD_BYTES = 32 << 10;

  private static final int RANGE_UNITS = 64;

  private final SegmentView view;
  private final Key key;
  private final boolean exists;
  private final long expireAtMillis;
  private byte[] flat = Tree.EMPTY;
  private @Nullable Chunks chunks;

  /** The length of a one-entry string that is still in the store only; otherwise 0. */
  private int unloadedLength;

  private long rangeCostBytes;

  private StringValue(SegmentView view, Key key, long expireAtMillis, int unloadedLength) {
    this.view = view;
    this.key = key;
    this.exists = true;
    this.expireAtMillis = expireAtMillis;
    this.unloadedLength = unloadedLength;
  }

  private StringValue(SegmentView view, Key key, @Nullable Entry entry) {
    this.view = view;
    this.key = key;
    this.exists = entry != null;
    this.expireAtMillis = entry == null ? EntryHeader.NEVER : entry.header().expireAtMillis();
    if (entry != null && entry.header().isPaged()) {
      chunks = new Chunks(PagedValue.of(view, key, entry));
    } else if (entry != null) {
      flat = entry.value();
    }
  }

  /** Refuses another type with WRONGTYPE. */
  public static StringValue open(SegmentView view, Key key) {
    return new StringValue(view, key, view.get(key, ValueType.STRING));
  }

  /** Like {@link #open}, for a read that counts as a keyspace hit or miss. */
  public static StringValue lookUp(SegmentView view, Key key) {
    StringValue value = open(view, key);
    view.countLookup(value.exists);
    return value;
  }

  /** Like {@link #lookUp}, for a command that changes nothing and may need only a few ranges. */
  public static StringValue lookUpRanges(SegmentView view, Key key) {
    EntryHeader header = view.header(key);
    view.countLookup(header != null);
    if (header == null) {
      return new StringValue(view, key, null);
    }
    return header.type() == ValueType.STRING && !header.isPaged()
        ? new StringValue(view, key, header.expireAtMillis(), view.valueLength(key, header))
        : open(view, key);
  }

  /** An empty string without an expiry that replaces whatever the key holds when it is saved. */
  public static StringValue replacing(SegmentView view, Key key) {
    return new StringValue(view, key, null);
  }

  /** Refuses a key or a value that is too long for {@link #set}. */
  public static void check(SegmentView view, Key key, byte[] value) {
    if (value.length > Entry.VALUE_LENGTH_MAX) {
      Limits.check(key, 0);
      view.checkValue(value.length);
    } else {
      Limits.check(key, value.length);
    }
  }

  /** Sets a key to a string that has passed {@link #check}. Emits no event. */
  public static void set(SegmentView view, Key key, byte[] value, long expireAtMillis) {
    if (value.length <= Entry.VALUE_LENGTH_MAX) {
      view.set(key, value, expireAtMillis);
      return;
    }
    Chunks chunks = Chunks.replacing(view, key, Chunks.LARGE_PAGES);
    chunks.write(0, value);
    chunks.setLength(value.length);
    chunks.save(expireAtMillis);
  }

  /** Like {@link #replacing}, for a string longer than an entry that is written in large ranges. */
  public static StringValue replacingWithLong(SegmentView view, Key key) {
    StringValue value = replacing(view, key);
    value.chunks = Chunks.replacing(view, key, Chunks.LARGE_PAGES);
    return value;
  }

  /** Like {@link #bytes}, for a string entry that the view has returned for this key. */
  public static byte[] bytesOf(SegmentView view, Key key, Entry entry) {
    return entry.header().isPaged() ? new StringValue(view, key, entry).bytes() : entry.value();
  }

  /** Whether the key had a value when it was opened. */
  public boolean exists() {
    return exists;
  }

  public int length() {
    return chunks == null ? Math.max(flat.length, unloadedLength) : chunks.length();
  }

  /** The whole string, which must not be modified. Refused beyond the reply limit. */
  public byte[] bytes() {
    load();
    return chunks == null ? flat : read(0, length());
  }

  /** A copy of a range, with zeros beyond the end. Refused beyond the reply limit. */
  public byte[] read(int offset, int count) {
    if (count > HeldBytes.STEP) {
      view.checkReply(count);
      HeldBytes.checkRoom(view, count);
    }
    view.charge(1 + count / READ_BYTES_PER_UNIT);
    rangeCostBytes += RANGE_OVERHEAD_BYTES + count;
    // Many ranges cost more than the whole.
    if (rangeCostBytes < unloadedLength / 2) {
      return readUnloaded(offset, count);
    }
    load();
    byte[] range = new byte[count];
    if (chunks != null) {
      chunks.read(offset, range);
    } else if (offset < flat.length) {
      System.arraycopy(flat, offset, range, 0, Math.min(count, flat.length - offset));
    }
    return range;
  }

  private byte[] readUnloaded(int offset, int count) {
    if (offset >= unloadedLength) {
      return new byte[count];
    }
    view.charge(RANGE_UNITS);
    byte[] range = view.range(key, offset, Math.min(offset + count, unloadedLength));
    return range.length == count ? range : Arrays.copyOf(range, count);
  }

  private void load() {
    if (unloadedLength > 0) {
      flat = Objects.requireNonNull(view.get(key)).value();
      unloadedLength = 0;
    }
  }

  /** Skips bytes that are known to be zero. The result is at least the length if all are. */
  public int skipHole(int offset) {
    return chunks == null || offset >= length() ? offset : chunks.skipHole(offset);
  }

  /** Overwrites a range, and pads the string with zeros up to it. */
  public void write(long offset, byte[] bytes) {
    load();
    check(view, key, bytes);
    int length = checkedLength(Math.min(offset, Long.MAX_VALUE - bytes.length) + bytes.length);
    view.charge(1);
    if (chunks == null && mayHavePages() && length > FLAT_PAGES_MAX * view.pages().pageBytes()) {
      chunks =
          Chunks.replacing(
              view,
              key,
              bytes.length > Entry.VALUE_LENGTH_MAX ? Chunks.LARGE_PAGES : Chunks.SMALL_PAGES);
      chunks.write(0, flat);
      flat = Tree.EMPTY;
    }
    if (chunks == null) {
      view.charge(bytes.length / Chunks.WRITTEN_BYTES_PER_UNIT);
      flat = Arrays.copyOf(flat, length);
      System.arraycopy(bytes, 0, flat, (int) offset, bytes.length);
    } else {
      chunks.write((int) offset, bytes);
      chunks.setLength(length);
    }
  }

  /** Pads a shorter string with zeros, and returns whether it was shorter. */
  public boolean growTo(long length) {
    boolean shorter = length() < length;
    if (shorter) {
      write(length, Tree.EMPTY);
    }
    return shorter;
  }

  /** Stores the string with the expiry that it had. Emits no event. */
  public void save() {
    load();
    if (chunks == null) {
      Limits.check(key, flat.length);
      if (exists) {
        view.setEdited(key, flat, expireAtMillis);
      } else {
        view.set(key, flat, expireAtMillis);
      }
    } else {
      chunks.save(expireAtMillis);
    }
  }

  /** Stores the string and emits a keyspace event. */
  public void save(String event) {
    save();
    view.notify(EventClass.STRING, event, key);
  }

  private boolean mayHavePages() {
    return view.featureLevel() >= FeatureLevel.DATA_TYPES;
  }

  private int checkedLength(long end) {
    if (!mayHavePages()) {
      Limits.check(key, end);
    } else if (end > view.services().limits().valueBytesMax()) {
      throw new RefusedException("string exceeds maximum allowed size (proto-max-bulk-len)");
    }
    return Math.max(length(), (int) end);
  }
}
