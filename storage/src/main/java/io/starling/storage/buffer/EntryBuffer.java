package io.starling.storage.buffer;

import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.EntryView;
import io.starling.storage.record.Lookup;
import java.util.Arrays;
import net.openhft.chronicle.core.Memory;
import net.openhft.chronicle.core.OS;

/**
 * The latest change of each key of one store, off the heap. It is a queue with an index: changes
 * are added, and then removed from the oldest on, which frees their memory. Nothing is added after
 * the first removal. The owner must call {@link #free}.
 *
 * <p>A change has an address: the number of its block and its offset there. Addresses rise in the
 * order of the queue. A rewrite replaces its change in place if it fits. The changes of each slice
 * of the store form a chain, newest first.
 */
final class EntryBuffer {
  static final int ABSENT = -1;

  /** In the place field: the key is forgotten. */
  static final long REMOVAL = -1;

  /** In the place field: a later change has replaced this one. */
  private static final long MOVED = -2;

  private static final Memory MEMORY = OS.memory();

  // Offsets within a change. Its record follows, or a pointer to it.
  private static final int KEY_HASH = 0;
  private static final int PLACE = 8;
  private static final int OLDER = 16;
  private static final int CAPACITY = 20;
  private static final int RECORD = 24;

  /** In the capacity field: the record has memory of its own. No record is so short. */
  private static final int POINTER = Long.BYTES;

  private static final int BLOCK_BITS = 15;
  private static final int BLOCK_BYTES_MIN = 1 << 10;
  private static final int BLOCK_BYTES_MAX = 1 << BLOCK_BITS;
  private static final int OFFSET_MASK = BLOCK_BYTES_MAX - 1;
  private static final int INLINE_BYTES_MAX = 4 << 10;
  private static final int SLOTS_MIN = 16;
  private static final int EXPECTED_COUNT_MAX = 256;

  private final RecordCopy probe;

  /** The address of each chain's newest change, plus 1; or 0. */
  private final int[] chains;

  private long[] blocks = new long[4];

  /** The used bytes of each block. */
  private int[] lengths = new int[4];

  private int lastBlock = -1;
  private int roomInLastBlock;

  /** Linear probing. A slot is the high half of the key's hash and the address plus 1; or 0. */
  private long slots;

  private int mask;

  /** The slot at which the last search ended. */
  private long lastSlot;

  /** Changes before this address were removed. */
  private int head;

  private int count;
  private long bytes;
  private boolean hasPointers;

  /**
   * @param sliceCount of the store now; a power of two
   * @param expectedCount of changes; only a hint
   * @param probe is overwritten by every search
   */
  EntryBuffer(int sliceCount, int expectedCount, RecordCopy probe) {
    this.probe = probe;
    this.chains = new int[sliceCount];
    int expected = Math.clamp(expectedCount, SLOTS_MIN / 2, EXPECTED_COUNT_MAX);
    allocateSlots(Integer.highestOneBit(3 * expected));
  }

  private void allocateSlots(int slotCount) {
    long length = (long) slotCount * Long.BYTES;
    slots = MEMORY.allocate(length);
    MEMORY.setMemory(slots, length, (byte) 0);
    mask = slotCount - 1;
    bytes += length;
  }

  void prefetch(long keyHash, Prefetch group) {
    group.addAddress(slots + ((keyHash >>> Integer.SIZE) & mask) * Long.BYTES);
  }

  /** The change of a key, whose head is then in the probe; or {@link #ABSENT}. */
  int find(EntryView key) {
    int tag = (int) (key.keyHash >>> Integer.SIZE);
    for (int slot = tag & mask; ; slot = (slot + 1) & mask) {
      lastSlot = slots + (long) slot * Long.BYTES;
      long held = MEMORY.readLong(lastSlot);
      int address = (int) held - 1;
      if (held == 0
          || ((int) (held >>> Integer.SIZE) == tag
              && address >= head
              && probe.loadHeadIfKeyIs(recordOf(address), key))) {
        return address;
      }
    }
  }

  /**
   * Records what a key maps to, and where in its map that goes. Copies the record.
   *
   * @return by how much {@link #bytes} has changed
   */
  long put(EntryRecord record, long place) {
    long before = bytes;
    int length = record.end - record.start;
    boolean inline = length <= INLINE_BYTES_MAX;
    // Allocations come first, so that one which fails leaves the earlier change whole.
    long own = inline ? 0 : MEMORY.allocate(length);
    long change = roomFor(record, inline ? length : POINTER);
    long target = inline ? change + RECORD : own;
    if (!inline) {
      MEMORY.writeLong(change + RECORD, target);
      bytes += length;
      hasPointers = true;
    }
    MEMORY.writeBytes(target, record.keyBytes, record.start, length);
    MEMORY.writeLong(change + PLACE, place);
    return bytes - before;
  }

  /** A record that has outgrown its room gets twice its length, since it may keep growing. */
  private long roomFor(EntryRecord record, int length) {
    if (8L * count > 5L * mask) {
      growSlots();
    }
    int old = find(record);
    if (old == ABSENT) {
      long added = append(record.keyHash, length);
      count++;
      return added;
    }
    long change = changeAt(old);
    int capacity = MEMORY.readInt(change + CAPACITY);
    if (length == POINTER || capacity == POINTER || length > capacity) {
      long room =
          length == capacity
              ? change
              : append(record.keyHash, length == POINTER ? POINTER : 2 * length);
      discard(change);
      return room;
    }
    return change;
  }

  private void discard(long change) {
    if (MEMORY.readInt(change + CAPACITY) == POINTER) {
      long record = MEMORY.readLong(change + RECORD);
      int length = RecordCopy.lengthOf(record);
      MEMORY.freeMemory(record, length);
      bytes -= length;
    }
    MEMORY.writeLong(change + PLACE, MOVED);
  }

  /** Adds a change that is not valid yet, in the slot at which the last search ended. */
  private long append(long keyHash, int length) {
    int capacity = (length + Long.BYTES - 1) & -Long.BYTES;
    int size = RECORD + capacity;
    if (size > roomInLastBlock) {
      addBlock(size);
    }
    int address = lastBlock << BLOCK_BITS | lengths[lastBlock];
    lengths[lastBlock] += size;
    roomInLastBlock -= size;
    bytes += size;
    long change = blocks[lastBlock] + (address & OFFSET_MASK);
    int chain = (int) keyHash & (chains.length - 1);
    MEMORY.writeLong(change + KEY_HASH, keyHash);
    MEMORY.writeLong(change + PLACE, MOVED);
    MEMORY.writeInt(change + OLDER, chains[chain]);
    MEMORY.writeInt(change + CAPACITY, capacity);
    chains[chain] = address + 1;
    MEMORY.writeLong(lastSlot, (keyHash & -1L << Integer.SIZE) | (address + 1L));
    return change;
  }

  private void addBlock(int neededBytes) {
    int block = lastBlock + 1;
    if (block >= Integer.MAX_VALUE >>> BLOCK_BITS) {
      throw new IllegalStateException("a write buffer has no address left at " + bytes + " bytes");
    }
    if (block == blocks.length) {
      blocks = Arrays.copyOf(blocks, 2 * block);
      lengths = Arrays.copyOf(lengths, 2 * block);
    }
    int size = Math.clamp(2 * bytes, Math.max(BLOCK_BYTES_MIN, neededBytes), BLOCK_BYTES_MAX);
    blocks[block] = MEMORY.allocate(size);
    lastBlock = block;
    roomInLastBlock = size;
  }

  private void growSlots() {
    long old = slots;
    long oldLength = (mask + 1L) * Long.BYTES;
    allocateSlots(2 * (mask + 1));
    for (long at = old; at < old + oldLength; at += Long.BYTES) {
      long each = MEMORY.readLong(at);
      if (each != 0) {
        long slot = (each >>> Integer.SIZE) & mask;
        while (MEMORY.readLong(slots + slot * Long.BYTES) != 0) {
          slot = (slot + 1) & mask;
        }
        MEMORY.writeLong(slots + slot * Long.BYTES, each);
      }
    }
    MEMORY.freeMemory(old, oldLength);
    bytes -= oldLength;
  }

  /** The oldest changes of a buffer, until those are removed. */
  static final class Group {
    final int[] addresses;
    final long[] keyHashes;
    final long[] places;

    /** For a {@link RecordCopy}. */
    final long[] records;

    int count;

    Group(int countMax) {
      addresses = new int[countMax + 1];
      keyHashes = new long[countMax];
      places = new long[countMax];
      records = new long[countMax];
    }
  }

  /** Fills a group. Its address after the last change is where the next group begins. */
  void peek(Group group) {
    int taken = 0;
    int at = head;
    for (; taken < group.places.length && at >>> BLOCK_BITS <= lastBlock; at = after(at)) {
      long change = blocks[at >>> BLOCK_BITS] + (at & OFFSET_MASK);
      long place = MEMORY.readLong(change + PLACE);
      if (place != MOVED) {
        boolean inline = MEMORY.readInt(change + CAPACITY) != POINTER;
        group.addresses[taken] = at;
        group.keyHashes[taken] = MEMORY.readLong(change + KEY_HASH);
        group.places[taken] = place;
        group.records[taken++] = inline ? change + RECORD : MEMORY.readLong(change + RECORD);
      }
    }
    group.addresses[taken] = at;
    group.count = taken;
  }

  /** Whether all changes were removed. */
  boolean isEmpty() {
    return head >>> BLOCK_BITS > lastBlock;
  }

  private int after(int address) {
    int block = address >>> BLOCK_BITS;
    int offset = address & OFFSET_MASK;
    int end = offset + RECORD + MEMORY.readInt(blocks[block] + offset + CAPACITY);
    return end < lengths[block] ? block << BLOCK_BITS | end : (block + 1) << BLOCK_BITS;
  }

  /** Removes the changes before an address of a {@link Group}. */
  void removeBefore(int end) {
    for (int at = head; hasPointers && at < end; at = after(at)) {
      if (place(at) != MOVED) {
        discard(changeAt(at));
      }
    }
    for (int block = head >>> BLOCK_BITS; block < end >>> BLOCK_BITS; block++) {
      MEMORY.freeMemory(blocks[block], lengths[block]);
      bytes -= lengths[block];
    }
    head = end;
  }

  /** Frees all memory. The buffer must not be used afterwards. */
  void free() {
    removeBefore((lastBlock + 1) << BLOCK_BITS);
    MEMORY.freeMemory(slots, (mask + 1L) * Long.BYTES);
    bytes = 0;
  }

  /** Shows the changes of a slice until the visitor returns false; returns false if it did. */
  boolean scan(int slice, int sliceCount, ChangeVisitor visitor) {
    for (int chain = slice & (chains.length - 1); chain < chains.length; chain += sliceCount) {
      for (int at = chains[chain] - 1; at >= head; at = MEMORY.readInt(changeAt(at) + OLDER) - 1) {
        if (place(at) != MOVED && (keyHash(at) & (sliceCount - 1)) == slice && !visitor.visit(at)) {
          return false;
        }
      }
    }
    return true;
  }

  @FunctionalInterface
  interface ChangeVisitor {
    boolean visit(int address);
  }

  private long changeAt(int address) {
    return blocks[address >>> BLOCK_BITS] + (address & OFFSET_MASK);
  }

  /** Where the record of a change lies in memory, for a {@link RecordCopy}. */
  long recordOf(int address) {
    long change = blocks[address >>> BLOCK_BITS] + (address & OFFSET_MASK);
    return MEMORY.readInt(change + CAPACITY) == POINTER
        ? MEMORY.readLong(change + RECORD)
        : change + RECORD;
  }

  long keyHash(int address) {
    return MEMORY.readLong(changeAt(address) + KEY_HASH);
  }

  /** See {@link Lookup#placeFor}; or {@link #REMOVAL}, whose record holds only a key. */
  long place(int address) {
    return MEMORY.readLong(blocks[address >>> BLOCK_BITS] + (address & OFFSET_MASK) + PLACE);
  }

  /** The keys that were added. */
  int count() {
    return count;
  }

  /** The memory in use, index included. */
  long bytes() {
    return bytes;
  }
}
