package io.starling.storage.buffer;

import static io.starling.storage.record.RecordLayout.INT;
import static io.starling.storage.record.RecordLayout.LONG;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.EntryView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The latest change of each key of a loop's stores, as records in arrays that are reused. Changes
 * live until the next disk sync; as objects they would be copied by every young collection.
 *
 * <p>A change has an address: the number of its block and its offset there. The changes of one
 * store form a {@link Chain}. A rewrite replaces its change in place if it fits.
 */
final class EntryBuffer {
  static final int ABSENT = -1;

  // Offsets within a change. Its record follows, unless that is kept by reference.
  private static final int KEY_HASH = 0;
  private static final int PLACE = 8;
  private static final int NEXT = 16;
  private static final int CHAIN = 20;
  private static final int CAPACITY = 24;
  private static final int REFERENCE = 28;
  private static final int RECORD = 32;

  /** In the place field: the key is forgotten. */
  static final long REMOVAL = -1;

  /** In the chain field: a later change has taken its place. */
  private static final int MOVED = 0;

  private static final int BLOCK_BITS = 16;
  private static final int BLOCK_BYTES = 1 << BLOCK_BITS;
  private static final int OFFSET_MASK = BLOCK_BYTES - 1;
  private static final int INLINE_BYTES_MAX = 8 << 10;
  private static final int SLOTS_MIN = 64;
  private static final int OVERSIZE_FACTOR = 8;
  private static final int DECAY_DIVISOR = 16;
  private static final Entry FORGOTTEN = Entry.tombstone(Version.ZERO, 0);

  /** The changes of one store in one buffer, oldest first. */
  static final class Chain {
    private final int id;
    private int first = ABSENT;
    private int last = ABSENT;

    private Chain(int id) {
      this.id = id;
    }
  }

  /** Records that are too long for a block, each in an array of its own. */
  private final List<byte[]> references = new ArrayList<>();

  private byte[][] blocks = {};

  /** Linear probing. A slot is the high half of the key's hash and the address plus 1; or 0. */
  private long[] slots = new long[SLOTS_MIN];

  private int mask = SLOTS_MIN - 1;
  private int end;
  private int count;
  private int chains;
  private int recentBytes;
  private int recentCount;
  private long referencedBytes;

  /** A chain that is valid until {@link #reset}. */
  Chain newChain() {
    return new Chain(++chains);
  }

  void prefetch(long keyHash, Prefetch group) {
    group.add(slots, (int) (keyHash >>> Integer.SIZE) & mask);
  }

  /** The change of a key, or {@link #ABSENT}. */
  int find(Chain chain, EntryView key) {
    return (int) slots[slotOf(chain, key)] - 1;
  }

  private int slotOf(Chain chain, EntryView key) {
    int tag = (int) (key.keyHash >>> Integer.SIZE);
    for (int slot = tag & mask; ; slot = (slot + 1) & mask) {
      long held = slots[slot];
      if (held == 0
          || ((int) (held >>> Integer.SIZE) == tag && hasKey((int) held - 1, chain, key))) {
        return slot;
      }
    }
  }

  private boolean hasKey(int address, Chain chain, EntryView key) {
    byte[] block = blocks[address >>> BLOCK_BITS];
    int at = address & OFFSET_MASK;
    if ((int) INT.get(block, at + CHAIN) != chain.id) {
      return false;
    }
    int reference = (int) INT.get(block, at + REFERENCE);
    return reference == ABSENT
        ? EntryRecord.hasKey(block, at + RECORD, key.keyBytes, key.keyOffset, key.keyLength)
        : EntryRecord.hasKey(
            references.get(reference), 0, key.keyBytes, key.keyOffset, key.keyLength);
  }

  void forget(Chain chain, Key key) {
    put(chain, EntryRecord.of(key, FORGOTTEN), REMOVAL);
  }

  /** Records what a key maps to, and where in its map that goes. May keep the record's array. */
  void put(Chain chain, EntryRecord record, long place) {
    int length = record.end - record.start;
    int address = roomFor(chain, record, length > INLINE_BYTES_MAX ? 0 : length);
    byte[] block = blocks[address >>> BLOCK_BITS];
    int at = address & OFFSET_MASK;
    LONG.set(block, at + PLACE, place);
    if (length > INLINE_BYTES_MAX) {
      byte[] bytes = record.keyBytes;
      INT.set(block, at + REFERENCE, references.size());
      references.add(
          bytes.length == length ? bytes : Arrays.copyOfRange(bytes, record.start, record.end));
      referencedBytes += length;
    } else {
      INT.set(block, at + REFERENCE, ABSENT);
      System.arraycopy(record.keyBytes, record.start, block, at + RECORD, length);
    }
  }

  /** A record that has outgrown its room gets twice its length, since it may keep growing. */
  private int roomFor(Chain chain, EntryRecord record, int length) {
    if (2 * count >= slots.length) {
      growSlots();
    }
    long hash = record.keyHash;
    int slot = slotOf(chain, record);
    int old = (int) slots[slot] - 1;
    if (old == ABSENT) {
      count++;
      return append(chain, slot, hash, length);
    }
    int reference = intAt(old, REFERENCE);
    if (reference != ABSENT) {
      referencedBytes -= references.set(reference, FORGOTTEN.value()).length;
    }
    if (length <= intAt(old, CAPACITY)) {
      return old;
    }
    INT.set(blocks[old >>> BLOCK_BITS], (old & OFFSET_MASK) + CHAIN, MOVED);
    return append(chain, slot, hash, 2 * length);
  }

  private int append(Chain chain, int slot, long keyHash, int capacity) {
    int address = allocate(RECORD + capacity);
    byte[] block = blocks[address >>> BLOCK_BITS];
    int at = address & OFFSET_MASK;
    LONG.set(block, at + KEY_HASH, keyHash);
    INT.set(block, at + NEXT, ABSENT);
    INT.set(block, at + CHAIN, chain.id);
    INT.set(block, at + CAPACITY, capacity);
    if (chain.last == ABSENT) {
      chain.first = address;
    } else {
      INT.set(blocks[chain.last >>> BLOCK_BITS], (chain.last & OFFSET_MASK) + NEXT, address);
    }
    chain.last = address;
    slots[slot] = (keyHash & -1L << Integer.SIZE) | (address + 1L);
    return address;
  }

  private int allocate(int length) {
    int left = BLOCK_BYTES - (end & OFFSET_MASK);
    int address = length <= left ? end : Math.addExact(end, left);
    if (address >>> BLOCK_BITS == blocks.length) {
      blocks = Arrays.copyOf(blocks, blocks.length + 1);
      blocks[blocks.length - 1] = new byte[BLOCK_BYTES];
    }
    end = Math.addExact(address, length);
    return address;
  }

  private void growSlots() {
    long[] old = slots;
    slots = new long[2 * old.length];
    mask = slots.length - 1;
    for (long each : old) {
      if (each != 0) {
        int slot = (int) (each >>> Integer.SIZE) & mask;
        while (slots[slot] != 0) {
          slot = (slot + 1) & mask;
        }
        slots[slot] = each;
      }
    }
  }

  /** The first change of a chain, or {@link #ABSENT}. */
  int first(Chain chain) {
    int first = chain.first;
    return first == ABSENT || intAt(first, CHAIN) != MOVED ? first : next(first);
  }

  /** The change after this one in its chain, or {@link #ABSENT}. */
  int next(int address) {
    int next = address;
    do {
      next = (int) INT.get(blocks[next >>> BLOCK_BITS], (next & OFFSET_MASK) + NEXT);
    } while (next != ABSENT
        && (int) INT.get(blocks[next >>> BLOCK_BITS], (next & OFFSET_MASK) + CHAIN) == MOVED);
    return next;
  }

  long keyHash(int address) {
    return (long) LONG.get(blocks[address >>> BLOCK_BITS], (address & OFFSET_MASK) + KEY_HASH);
  }

  /** Whether the change forgets its key. Only the key of its record means anything then. */
  boolean isRemoval(int address) {
    return place(address) == REMOVAL;
  }

  /** See {@link Lookup#placeFor}. That of a removal is valid in no map. */
  long place(int address) {
    return (long) LONG.get(blocks[address >>> BLOCK_BITS], (address & OFFSET_MASK) + PLACE);
  }

  /** Moves a view to the record of a change, until the buffer changes. */
  EntryRecord read(int address, EntryRecord view) {
    byte[] block = blocks[address >>> BLOCK_BITS];
    int at = address & OFFSET_MASK;
    int reference = (int) INT.get(block, at + REFERENCE);
    long hash = (long) LONG.get(block, at + KEY_HASH);
    return reference == ABSENT
        ? view.read(block, at + RECORD, hash)
        : view.read(references.get(reference), 0, hash);
  }

  long bytes() {
    return end + referencedBytes;
  }

  /**
   * Empties the buffer, and keeps the arrays that recent rounds have used. Rounds vary with the
   * disk's latency, and replacing the arrays each time would fill the old generation with garbage.
   */
  void reset() {
    recentBytes =
        Math.max(end, end == 0 ? recentBytes / 2 : recentBytes - recentBytes / DECAY_DIVISOR);
    recentCount = Math.max(count, recentCount / 2);
    int kept = Math.ceilDiv(recentBytes, BLOCK_BYTES);
    if (kept < blocks.length) {
      blocks = Arrays.copyOf(blocks, kept);
    }
    if (slots.length > SLOTS_MIN && slots.length / OVERSIZE_FACTOR > recentCount) {
      slots = new long[slots.length / 2];
      mask = slots.length - 1;
    } else if (count > 0) {
      Arrays.fill(slots, 0);
    }
    references.clear();
    referencedBytes = 0;
    end = 0;
    count = 0;
    chains = 0;
  }

  private int intAt(int address, int field) {
    return (int) INT.get(blocks[address >>> BLOCK_BITS], (address & OFFSET_MASK) + field);
  }
}
