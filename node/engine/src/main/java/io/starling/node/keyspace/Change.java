package io.starling.node.keyspace;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.record.EncodedEntries;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The new state of a key, before it has a version.
 *
 * @param array holds the value from {@code offset} on; null for a removal
 * @param valueFlags see {@link EntryHeader#valueFlags}
 */
public record Change(
    byte @Nullable [] array, int offset, int valueLength, long expireAtMillis, int valueFlags) {
  public static final Change REMOVAL = new Change(null, EntryHeader.NEVER, 0);

  private static final byte[] NO_VALUE = {};

  /**
   * @param value null for a removal
   */
  public Change(byte @Nullable [] value, long expireAtMillis, int valueFlags) {
    this(value, 0, value == null ? 0 : value.length, expireAtMillis, valueFlags);
  }

  static Change system(byte[] value) {
    return new Change(value, EntryHeader.NEVER, ValueType.SYSTEM.flags());
  }

  ValueType type() {
    return ValueType.ofFlags(valueFlags);
  }

  public boolean isRemoval() {
    return array == null;
  }

  /** Whether the value is only part of its array, so that {@link #value} copies it. */
  boolean isSlice() {
    return array != null && array.length != valueLength;
  }

  /** Null for a removal. */
  public byte @Nullable [] value() {
    return array == null || array.length == valueLength
        ? array
        : Arrays.copyOfRange(array, offset, offset + valueLength);
  }

  Entry toEntry(Version version, int flags) {
    byte[] value = value();
    return value == null
        ? Entry.tombstone(version, flags)
        : Entry.of(version, expireAtMillis, flags | valueFlags, value);
  }

  /** Encodes what {@link #toEntry} returns. */
  void encode(Key key, Version version, int flags, EncodedEntries.Encoder out) {
    if (array == null) {
      out.add(key, Entry.tombstone(version, flags).header(), NO_VALUE, 0);
    } else {
      long hash = Entry.hashValue(array, offset, valueLength);
      out.add(
          key,
          new EntryHeader(version, expireAtMillis, flags | valueFlags, valueLength, hash),
          array,
          offset);
    }
  }

  /** The entry as a command sees it. Commands use neither version nor hash, so it has none. */
  public Entry preview() {
    byte[] value = value();
    return value == null
        ? Entry.tombstone(Version.ZERO, 0)
        : new Entry(
            new EntryHeader(Version.ZERO, expireAtMillis, valueFlags, value.length, 0), value);
  }
}
