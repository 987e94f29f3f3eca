package io.starling.storage.mapfile;

import net.openhft.chronicle.core.Memory;
import net.openhft.chronicle.core.OS;
import net.openhft.chronicle.hash.impl.VanillaChronicleHash;

/**
 * Goes from entry to entry of a slice along its index, in no particular order. What leads nowhere
 * is passed over.
 *
 * <p>Thread rule: the owner of the map, and not after the map was closed. If the slice changes
 * between two calls of {@link #next}, entries may be missed or seen twice.
 */
public final class SliceCursor implements StoredValue {
  private static final Memory MEMORY = OS.memory();
  private static final int PREFETCH_SLOTS = 32;

  private final MapGeometry geometry;
  private final long slice;
  private final EntryPlace place = new EntryPlace();
  private int slot = -1;

  /** Keeps the compiler from removing the reads of {@link #prefetch}. */
  @SuppressWarnings("UnusedVariable")
  private int prefetched;

  private SliceCursor(MapGeometry geometry, long slice) {
    this.geometry = geometry;
    this.slice = slice;
  }

  /** Before the first entry of a slice. */
  public static SliceCursor of(VanillaChronicleHash<?, ?, ?, ?> map, int slice) {
    MapGeometry geometry = MapGeometry.of(map);
    return new SliceCursor(geometry, map.bsAddress() + geometry.sliceOffset(slice));
  }

  /** Goes to the next entry. False if there is none. */
  public boolean next() {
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

  /** The fraction of the slice that the cursor has passed, 0 to 1. */
  public double progress() {
    return (double) Math.max(0, slot) / geometry.slots();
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
