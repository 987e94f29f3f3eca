package io.starling.storage.mapfile;

import io.starling.storage.record.EntryView;
import net.openhft.chronicle.core.Memory;
import net.openhft.chronicle.core.OS;
import net.openhft.chronicle.hash.impl.VanillaChronicleHash;

/**
 * Goes from entry to entry of a slice along its index, in no particular order. What leads nowhere
 * is passed over.
 *
 * <p>A large slice is read in parts, by the next bits of the hash. The same bits choose the slot at
 * which the search for a key begins, and no slot is empty between that and its own. So a part is
 * found in the runs of taken slots from every n-th one, without reading the others.
 *
 * <p>Thread rule: the owner of the map, and not after the map was closed. If the slice changes
 * between two calls of {@link #next}, entries may be missed or seen twice.
 */
public final class SliceCursor implements StoredValue {
  private static final Memory MEMORY = OS.memory();
  private static final int PREFETCH_SLOTS = 32;

  private final MapGeometry geometry;
  private final long slice;
  private final int part;
  private final int partMask;
  private final EntryPlace place = new EntryPlace();
  private int slot = -1;

  /** Keeps the compiler from removing the reads of {@link #prefetch}. */
  @SuppressWarnings("UnusedVariable")
  private int prefetched;

  private SliceCursor(MapGeometry geometry, long slice, int part, int parts) {
    this.geometry = geometry;
    this.slice = slice;
    this.part = part;
    this.partMask = parts - 1;
  }

  /**
   * Before the first of the entries whose hash is {@code slice} modulo {@code sliceCount}.
   *
   * @param sliceCount a power of two, from the map's slices up to the slots of all of them
   */
  public static SliceCursor of(VanillaChronicleHash<?, ?, ?, ?> map, int slice, int sliceCount) {
    MapGeometry geometry = MapGeometry.of(map);
    int slices = geometry.slices();
    long address = map.bsAddress() + geometry.sliceOffset(slice % slices);
    return new SliceCursor(geometry, address, slice / slices, sliceCount / slices);
  }

  /** Goes to the next entry. False if there is none. */
  public boolean next() {
    if (partMask != 0) {
      return nextInPart();
    }
    while (++slot < geometry.slots()) {
      if (slot % PREFETCH_SLOTS == 0) {
        prefetch();
      }
      long at = geometry.slotAt(slice, slot);
      if (at != 0 && place.locate(geometry, slice, geometry.chunkOf(at))) {
        return true;
      }
    }
    return false;
  }

  /** Also reads the first run, which may continue the last, and the last slot. */
  private boolean nextInPart() {
    int last = geometry.slots() - 1;
    while (++slot <= last) {
      long at = geometry.slotAt(slice, slot);
      if (at == 0 && slot < last) {
        slot = Math.min(slot + ((part - slot - 1) & partMask), last - 1);
      } else if (at != 0 && locateInPart(at)) {
        return true;
      }
    }
    return false;
  }

  private boolean locateInPart(long at) {
    long bits = geometry.keyOf(at);
    // A slot holds all ones in place of zero, so only the key tells which of the two it has.
    if (bits == geometry.slotKey(0) && place.locate(geometry, slice, geometry.chunkOf(at))) {
      bits =
          EntryView.hashKey(key(), 0, keyLength())
              >>> Integer.numberOfTrailingZeros(geometry.slices());
    }
    return (bits & partMask) == part && place.locate(geometry, slice, geometry.chunkOf(at));
  }

  /** Entries are not in slot order, so each is a cache miss. These reads wait for many at once. */
  private void prefetch() {
    int end = Math.min(slot + PREFETCH_SLOTS, geometry.slots());
    int sum = 0;
    for (int ahead = slot; ahead < end; ahead++) {
      int chunk = geometry.chunkOf(geometry.slotAt(slice, ahead));
      if (chunk >= 0 && chunk < geometry.chunks()) {
        sum += MEMORY.readByte(slice + geometry.chunkOffset(chunk));
      }
    }
    prefetched = sum;
  }

  /** The key of the entry. */
  public byte[] key() {
    return place.key();
  }

  public int keyLength() {
    return place.keyLength;
  }

  /** Copies the key of the entry. */
  public void readKey(byte[] target, int targetOffset) {
    place.readKey(target, targetOffset);
  }

  /** One byte of the entry's value; 0 beyond its end. */
  public int byteAt(int offset) {
    return offset < place.valueLength ? MEMORY.readByte(place.valueAddress + offset) : 0;
  }

  @Override
  public int valueLength() {
    return place.valueLength;
  }

  @Override
  public void read(int offset, byte[] target, int targetOffset, int length) {
    place.read(offset, target, targetOffset, length);
  }
}
