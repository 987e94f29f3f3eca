package io.starling.antientropy.delta;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.record.RecordLayout;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The value that an entry replaces.
 *
 * @param prefix bytes with which both values begin
 * @param suffix further bytes with which both end
 * @param searched whether the bytes between may have moved, as the cells of a tree do. A plain
 *     string is edited in one range, or replaced
 */
@SuppressWarnings("ArrayRecordComponent")
record Base(Version version, byte[] value, int prefix, int suffix, boolean searched) {
  /** An edit turns a longer string into pages, so a longer one is replaced or unchanged. */
  private static final int STRING_BYTES_MAX = 4 << 10;

  /** Null if the entry replaces nothing that is worth reading. */
  static @Nullable Base of(KeyedEntry next, SegmentCopy copy) {
    EntryHeader header = next.entry().header();
    byte[] value = next.entry().value();
    EntryHeader old = copy.header(next.key());
    if (old == null || old.isTombstone()) {
      return null;
    }
    boolean searched = header.type() != ValueType.STRING || header.isPaged();
    boolean worthReading =
        old.valueHash() == header.valueHash()
            || old.valueLength() <= (searched ? BlockIndex.VALUE_BYTES_MAX : STRING_BYTES_MAX);
    Entry entry = worthReading ? copy.get(next.key()) : null;
    if (entry == null) {
      return null;
    }
    int prefix = commonLength(entry.value(), 0, value, 0, value.length);
    int suffix = commonSuffix(entry.value(), value, prefix);
    boolean indexed = searched && old.valueLength() <= BlockIndex.VALUE_BYTES_MAX;
    return new Base(old.version(), entry.value(), prefix, suffix, indexed);
  }

  /** The most bytes that a delta can take from it. */
  int reusableBytes() {
    return searched ? value.length : prefix + suffix;
  }

  /** How many bytes of a base and a value are equal from these offsets on, up to an end. */
  static int commonLength(byte[] base, int baseOffset, byte[] value, int offset, int end) {
    int length = Arrays.mismatch(base, baseOffset, base.length, value, offset, end);
    return length < 0 ? end - offset : length;
  }

  private static int commonSuffix(byte[] base, byte[] value, int prefix) {
    int limit = Math.min(base.length, value.length) - prefix;
    int length = 0;
    while (length + Long.BYTES <= limit
        && RecordLayout.getLong(base, base.length - length - Long.BYTES)
            == RecordLayout.getLong(value, value.length - length - Long.BYTES)) {
      length += Long.BYTES;
    }
    while (length < limit && base[base.length - 1 - length] == value[value.length - 1 - length]) {
      length++;
    }
    return length;
  }
}
