package io.starling.node.keyspace;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import org.jspecify.annotations.Nullable;

/**
 * The new state of a key, before it has a version.
 *
 * @param value null for a removal
 * @param valueFlags see {@link EntryHeader#valueFlags}
 */
public record Change(byte @Nullable [] value, long expireAtMillis, int valueFlags) {
  static final Change REMOVAL = new Change(null, EntryHeader.NEVER, 0);

  static Change system(byte[] value) {
    return new Change(value, EntryHeader.NEVER, ValueType.SYSTEM.flags());
  }

  ValueType type() {
    return ValueType.ofFlags(valueFlags);
  }

  public int valueLength() {
    return value == null ? 0 : value.length;
  }

  Entry toEntry(Version version, int flags) {
    return value == null
        ? Entry.tombstone(version, flags)
        : Entry.of(version, expireAtMillis, flags | valueFlags, value);
  }

  /** The entry as a command sees it. Commands use neither version nor hash, so it has none. */
  public Entry preview() {
    return value == null
        ? Entry.tombstone(Version.ZERO, 0)
        : new Entry(
            new EntryHeader(Version.ZERO, expireAtMillis, valueFlags, value.length, 0), value);
  }
}
