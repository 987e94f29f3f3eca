package io.starling.node.transaction.evaluation;

import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.transaction.ByteArena;
import io.starling.node.transaction.KeyIndex;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Version;
import java.util.Arrays;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Heads by key, in the order in which the keys were added, and without an object for each. A key
 * has no head until one is set. Versions and hashes are not kept, since no command uses them.
 */
final class HeadTable {
  /** What a key takes besides its name and its value, on average as the arrays double. */
  static final int KEY_OVERHEAD_BYTES = 72;

  /** The head of a key that does not exist. */
  static final Entry REMOVED = Entry.tombstone(Version.ZERO, 0);

  // The fields of a row. The shape is the value's length, then the bits below and the head's flags.
  private static final int SHAPE = 0;
  private static final int DEADLINE = 1;
  private static final int VALUE_ADDRESS = 2;
  private static final int FIELDS = 3;

  private static final int FLAGS_MASK = 0xffff;
  private static final int HAS_HEAD = 1 << 16;
  private static final int HAS_VALUE = 1 << 17;
  private static final int HAS_ADDRESS = 1 << 18;

  private final KeyIndex keys = new KeyIndex();
  private final ByteArena values = new ByteArena();
  private long[] rows = new long[FIELDS];
  private int headCount;

  int keyCount() {
    return keys.size();
  }

  long valueBytes() {
    return values.usedBytes();
  }

  int headCount() {
    return headCount;
  }

  /** The position of a key, or {@link KeyIndex#ABSENT}, which has no head. */
  int find(DatabaseKey name) {
    return keys.find(name.database(), name.key());
  }

  /** The position of a key, which is added if it is absent. */
  int add(DatabaseKey name) {
    int position = keys.add(name.database(), name.key());
    if (FIELDS * position == rows.length) {
      rows = Arrays.copyOf(rows, 2 * rows.length);
    }
    return position;
  }

  DatabaseKey nameAt(int position) {
    return new DatabaseKey(keys.spaceAt(position), keys.keyAt(position));
  }

  boolean hasHead(int position) {
    return has(position, HAS_HEAD);
  }

  boolean hasValue(int position) {
    return has(position, HAS_VALUE);
  }

  private boolean has(int position, int bit) {
    return position != KeyIndex.ABSENT && (rows[FIELDS * position + SHAPE] & bit) != 0;
  }

  /** Null if the key has no head, or is removed. */
  @Nullable EntryHeader headerAt(int position) {
    if (!hasHead(position) || has(position, EntryHeader.TOMBSTONE)) {
      return null;
    }
    long shape = rows[FIELDS * position + SHAPE];
    return new EntryHeader(
        Version.ZERO,
        rows[FIELDS * position + DEADLINE],
        (int) shape & FLAGS_MASK,
        (int) (shape >> Integer.SIZE),
        0);
  }

  /** {@link #REMOVED} if there is no header. A value that was left out reads as zeros. */
  Entry entryAt(int position) {
    EntryHeader header = headerAt(position);
    if (header == null) {
      return REMOVED;
    }
    return new Entry(
        header,
        hasValue(position)
            ? values.get(rows[FIELDS * position + VALUE_ADDRESS])
            : new byte[header.valueLength()]);
  }

  /** With null, the key has no head again. */
  void set(int position, @Nullable Entry head) {
    Entry entry = head == null ? REMOVED : head;
    int row = FIELDS * position;
    if (has(position, HAS_ADDRESS)) {
      rows[row + VALUE_ADDRESS] = values.replace(rows[row + VALUE_ADDRESS], entry.value());
    } else if (!entry.isTombstone()) {
      rows[row + VALUE_ADDRESS] = values.add(entry.value());
      rows[row + SHAPE] |= HAS_ADDRESS;
    }
    setHeader(position, entry.header(), head == null ? 0 : HAS_HEAD | HAS_VALUE);
  }

  void setWithoutValue(int position, EntryHeader header) {
    setHeader(position, header, HAS_HEAD);
  }

  private void setHeader(int position, EntryHeader header, int bits) {
    int row = FIELDS * position;
    headCount += (bits == 0 ? 0 : 1) - (hasHead(position) ? 1 : 0);
    rows[row + DEADLINE] = header.expireAtMillis();
    rows[row + SHAPE] &= HAS_ADDRESS;
    rows[row + SHAPE] |= (long) header.valueLength() << Integer.SIZE | bits | header.flags();
  }

  /** Shows the keys that have a head. */
  void forEach(BiConsumer<DatabaseKey, Entry> visitor) {
    for (int position = 0; position < keyCount(); position++) {
      if (hasHead(position)) {
        visitor.accept(nameAt(position), entryAt(position));
      }
    }
  }
}
