package io.starling.storage.buffer;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.mapfile.Prefetch;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest change of each key, serialised into one reusable array. Changes live until the next
 * disk sync; as objects they would be copied by every young collection.
 *
 * <p>A record is addressed by its offset. A rewrite replaces it in place if it fits.
 */
final class EntryBuffer {
  static final int ABSENT = -1;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  // Offsets within a record. The value follows the key.
  private static final int EPOCH = 0;
  private static final int SEQUENCE = 8;
  private static final int DEADLINE = 16;
  private static final int VALUE_HASH = 24;
  private static final int KEY_HASH = 32;
  private static final int FLAGS = 36;
  private static final int VALUE_LENGTH = 40;
  private static final int VALUE_CAPACITY = 44;
  private static final int KEY_LENGTH = 48;
  private static final int KEY = 52;

  // In the place of flags.
  private static final int REMOVAL = -1;
  private static final int MOVED = -2;

  /** Longer values are kept by reference. */
  private static final int INLINE_BYTES_MAX = 8 << 10;

  private static final int BYTES_MIN = 512;
  private static final int SLOTS_MIN = 16;
  private static final int OVERSIZE_FACTOR = 4;
  private static final int SMALL_BYTES_MAX = 128 << 10;
  private static final int DECAY_DIVISOR = 16;

  private final Map<Integer, byte[]> largeValues = new TreeMap<>();
  private byte[] records = new byte[BYTES_MIN];

  /** Linear probing. A slot is the high half of the key's hash and the offset plus 1; or 0. */
  private long[] slots = new long[SLOTS_MIN];

  private int end;
  private int count;
  private int recentBytes;
  private long largeBytes;

  /** The length of {@link #slots} less 1, known without waiting for the array's memory. */
  private int mask = SLOTS_MIN - 1;

  void prefetchSlot(Key key, Prefetch group) {
    group.add(slots, tag(key.placementHash()) & mask);
  }

  void prefetchNextRecord(Prefetch group) {
    group.add(records, end + KEY);
  }

  /** The record of a key, or {@link #ABSENT}. */
  int find(Key key) {
    return count == 0 ? ABSENT : (int) slots[slotOf(key)] - 1;
  }

  private int slotOf(Key key) {
    int tag = tag(key.placementHash());

    int slot = tag & mask;
    while (slots[slot] != 0 && !(tag(slots[slot]) == tag && hasKey((int) slots[slot] - 1, key))) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private static int tag(long hashOrSlot) {
    return (int) (hashOrSlot >>> Integer.SIZE);
  }

  private boolean hasKey(int at, Key key) {
    return Arrays.equals(records, at + KEY, valueAt(at), key.bytes(), 0, key.length());
  }

  /** Records what a key maps to; null for its removal. */
  void put(Key key, @Nullable Entry entry) {
    int length = entry == null ? 0 : entry.value().length;
    int at = place(key, length > INLINE_BYTES_MAX ? 0 : length);
    INT.set(records, at + VALUE_LENGTH, length);
    if (entry == null) {
      INT.set(records, at + FLAGS, REMOVAL);
      return;
    }
    EntryHeader header = entry.header();
    LONG.set(records, at + EPOCH, header.version().epoch());
    LONG.set(records, at + SEQUENCE, header.version().sequence());
    LONG.set(records, at + DEADLINE, header.expireAtMillis());
    LONG.set(records, at + VALUE_HASH, header.valueHash());
    INT.set(records, at + FLAGS, header.flags());
    if (length > INLINE_BYTES_MAX) {
      largeValues.put(at, entry.value());
      largeBytes += length;
    } else {
      System.arraycopy(entry.value(), 0, records, at + KEY + key.length(), length);
    }
  }

  /** A value that has outgrown its record gets twice its length, since it may keep growing. */
  private int place(Key key, int valueBytes) {
    if (2 * count >= slots.length) {
      growSlots();
    }
    int slot = slotOf(key);
    int old = (int) slots[slot] - 1;
    if (old == ABSENT) {
      count++;
      return append(slot, key, valueBytes);
    }
    if (intAt(old + VALUE_LENGTH) > INLINE_BYTES_MAX) {
      largeBytes -= intAt(old + VALUE_LENGTH);
      largeValues.remove(old);
    }
    if (valueBytes <= intAt(old + VALUE_CAPACITY)) {
      return old;
    }
    INT.set(records, old + FLAGS, MOVED);
    return append(slot, key, 2 * valueBytes);
  }

  private int append(int slot, Key key, int valueCapacity) {
    int at = end;
    end = Math.addExact(at, KEY + key.length() + valueCapacity);
    if (end > records.length) {
      records = Arrays.copyOf(records, Math.addExact(end, end / 2));
    }
    INT.set(records, at + KEY_HASH, (int) key.placementHash());
    INT.set(records, at + VALUE_CAPACITY, valueCapacity);
    INT.set(records, at + KEY_LENGTH, key.length());
    System.arraycopy(key.bytes(), 0, records, at + KEY, key.length());
    slots[slot] = ((long) tag(key.placementHash()) << Integer.SIZE) | (at + 1L);
    return at;
  }

  private void growSlots() {
    long[] old = slots;
    slots = new long[2 * old.length];
    mask = slots.length - 1;
    for (long each : old) {
      if (each != 0) {
        int slot = tag(each) & mask;
        while (slots[slot] != 0) {
          slot = (slot + 1) & mask;
        }
        slots[slot] = each;
      }
    }
  }

  /** The first record, or {@link #ABSENT}. */
  int first() {
    return skipMoved(0);
  }

  /** The record after this one, or {@link #ABSENT}. */
  int next(int at) {
    return skipMoved(endOf(at));
  }

  private int skipMoved(int from) {
    int at = from;
    while (at < end && intAt(at + FLAGS) == MOVED) {
      at = endOf(at);
    }
    return at < end ? at : ABSENT;
  }

  boolean isInSlice(int at, int slice, int sliceCount) {
    return (intAt(at + KEY_HASH) & (sliceCount - 1)) == slice;
  }

  Key key(int at) {
    return Key.of(Arrays.copyOfRange(records, at + KEY, valueAt(at)));
  }

  /** Null for a removal. */
  @Nullable EntryHeader header(int at) {
    int flags = intAt(at + FLAGS);
    return flags == REMOVAL
        ? null
        : new EntryHeader(
            new Version(longAt(at + EPOCH), longAt(at + SEQUENCE)),
            longAt(at + DEADLINE),
            flags,
            intAt(at + VALUE_LENGTH),
            longAt(at + VALUE_HASH));
  }

  /** Null for a removal. */
  @Nullable Entry entry(int at) {
    EntryHeader header = header(at);
    return header == null ? null : new Entry(header, value(at));
  }

  byte[] value(int at) {
    int length = valueLength(at);
    return length > INLINE_BYTES_MAX
        ? Objects.requireNonNull(largeValues.get(at))
        : Arrays.copyOfRange(records, valueAt(at), valueAt(at) + length);
  }

  int valueLength(int at) {
    return intAt(at + VALUE_LENGTH);
  }

  long bytes() {
    return end + largeBytes;
  }

  /**
   * Empties the buffer, and keeps its arrays unless they were mostly unused. Rounds vary with the
   * disk's latency, so a small array is judged by several of them: replacing it each time fills the
   * old generation with garbage.
   */
  void reset() {
    int decayed = end == 0 ? recentBytes / 2 : recentBytes - recentBytes / DECAY_DIVISOR;
    recentBytes = Math.max(end, records.length > SMALL_BYTES_MAX ? 0 : decayed);
    if (records.length > BYTES_MIN && records.length / OVERSIZE_FACTOR > recentBytes) {
      records = new byte[BYTES_MIN];
      slots = new long[SLOTS_MIN];
      mask = SLOTS_MIN - 1;
    } else if (count > 0) {
      Arrays.fill(slots, 0);
    }
    largeValues.clear();
    largeBytes = 0;
    end = 0;
    count = 0;
  }

  private int valueAt(int at) {
    return at + KEY + intAt(at + KEY_LENGTH);
  }

  private int endOf(int at) {
    return valueAt(at) + intAt(at + VALUE_CAPACITY);
  }

  private int intAt(int offset) {
    return (int) INT.get(records, offset);
  }

  private long longAt(int offset) {
    return (long) LONG.get(records, offset);
  }
}
