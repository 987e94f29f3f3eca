package io.starling.storage.mapfile;

import io.starling.storage.record.EntryRecord;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import net.openhft.chronicle.bytes.PointerBytesStore;
import net.openhft.chronicle.core.Memory;
import net.openhft.chronicle.core.OS;
import net.openhft.chronicle.hash.Data;
import net.openhft.chronicle.hash.impl.VanillaChronicleHash;

/**
 * Finds entries along the index of a map, writes over them where they lie, and adds or moves
 * entries if room is found soon. It does what Chronicle Map does when one thread has the map to
 * itself, but without lock, context and thread local: these cost more than what is done with them,
 * above all where there are hundreds of maps.
 *
 * <p>Whatever removes an entry, or looks further for room, goes through Chronicle Map. Nothing
 * outside of a slice is read or written, whatever the bytes of the file are.
 *
 * <p>Thread rule: the owner of the map, and not after the map was closed.
 */
public final class EntryFinder implements StoredValue {
  private static final Memory MEMORY = OS.memory();
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

  /** No address. */
  public static final long NOWHERE = 0;

  private final MapGeometry geometry;
  private final SliceCapacity room;
  private final long slicesAddress;

  // Of the geometry, in the form that each lookup needs.
  private final int sliceMask;
  private final int sliceBits;
  private final long sliceLength;
  private final int slotMask;
  private final int slotLength;
  private final int slotKeyBits;
  private final long slotKeyMask;
  private final int entriesOffset;
  private final int chunks;
  private final int chunkLength;

  private final EntryPlace place = new EntryPlace();
  private final PointerBytesStore memory = new PointerBytesStore();

  /** Where the last search has ended. */
  private long slice;

  private long slotKey;
  private int slot;
  private int chunk;

  private EntryFinder(MapGeometry geometry, SliceCapacity room, long slicesAddress) {
    this.geometry = geometry;
    this.room = room;
    this.slicesAddress = slicesAddress;
    this.sliceMask = geometry.slices() - 1;
    this.sliceBits = Integer.numberOfTrailingZeros(geometry.slices());
    this.sliceLength = geometry.sliceLength();
    this.slotMask = geometry.slots() - 1;
    this.slotLength = geometry.slotLength();
    this.slotKeyBits = geometry.slotKeyBits();
    this.slotKeyMask = (1L << slotKeyBits) - 1;
    this.entriesOffset = geometry.entriesOffset();
    this.chunks = geometry.chunks();
    this.chunkLength = geometry.chunkLength();
  }

  /** For a map that is new, or was audited. */
  public static EntryFinder of(VanillaChronicleHash<?, ?, ?, ?> map) {
    MapGeometry geometry = MapGeometry.of(map);
    return new EntryFinder(
        geometry,
        new SliceCapacity(geometry, map.bsAddress()),
        map.bsAddress() + geometry.sliceOffset(0));
  }

  /**
   * Looks a key up. If it is there, the other methods speak of its entry, until the map changes.
   *
   * @param keyHash XXH64 of the key with seed 0, by which Chronicle Map places it
   */
  public boolean find(byte[] key, long keyHash) {
    return find(key, 0, key.length, keyHash);
  }

  /** The same for a key in part of an array. */
  public boolean find(byte[] key, int offset, int length, long keyHash) {
    slice = slicesAddress + (keyHash & sliceMask) * sliceLength;
    slotKey = slotKeyOf(keyHash);
    slot = (int) slotKey & slotMask;
    for (int left = slotMask; left >= 0; left--) {
      long at = slotAt(slice, slot);
      if (at == 0) {
        return false;
      }
      chunk = (int) (at >>> slotKeyBits);
      if ((at & slotKeyMask) == slotKey && hasKey(key, offset, length)) {
        return true;
      }
      slot = (slot + 1) & slotMask;
    }
    return false;
  }

  /** See {@link MapGeometry#slotKey}. */
  private long slotKeyOf(long keyHash) {
    long key = (keyHash >>> sliceBits) & slotKeyMask;
    return key == 0 ? slotKeyMask : key;
  }

  private long slotAt(long sliceAddress, int index) {
    long address = sliceAddress + (long) index * slotLength;
    return slotLength == Integer.BYTES
        ? Integer.toUnsignedLong(MEMORY.readInt(address))
        : MEMORY.readLong(address);
  }

  /**
   * The first chunk of the entry that was found. It stays there until it is removed or changes its
   * size.
   */
  public int chunk() {
    return chunk;
  }

  /**
   * Copies a record over the entry of its key, which {@link #find} once found at a chunk and which
   * has not moved since. False if that has another length; then nothing has changed.
   */
  public boolean overwriteAt(int knownChunk, EntryRecord record) {
    slice = slicesAddress + (record.keyHash & sliceMask) * sliceLength;
    chunk = knownChunk;
    byte[] bytes = record.keyBytes;
    int headOffset = record.headOffset;
    int length = record.end - headOffset;
    if (!hasKey(bytes, record.keyOffset, record.keyLength) || place.valueLength != length) {
      return false;
    }
    MEMORY.writeBytes(place.valueAddress, bytes, headOffset, length);
    return true;
  }

  /** Where the search for a key begins. */
  public long slotAddress(long keyHash) {
    return slicesAddress
        + (keyHash & sliceMask) * sliceLength
        + (slotKeyOf(keyHash) & slotMask) * slotLength;
  }

  /**
   * Where the entry lies that is most likely that of a key; {@link #NOWHERE} if there is none, or
   * if not so many bytes may be read from there on.
   */
  public long likelyEntryAddress(long keyHash, int bytes) {
    long address = slicesAddress + (keyHash & sliceMask) * sliceLength;
    long wanted = slotKeyOf(keyHash);
    for (int i = 0; i <= slotMask; i++) {
      long at = slotAt(address, (int) (wanted + i) & slotMask);
      if (at == 0 || (at & slotKeyMask) == wanted) {
        return at == 0 ? NOWHERE : entryAddress(keyHash, (int) (at >>> slotKeyBits), bytes);
      }
    }
    return NOWHERE;
  }

  /** The same for an entry whose chunk is known. */
  public long entryAddress(long keyHash, int first, int bytes) {
    boolean inside = first >= 0 && (long) (chunks - first) * chunkLength >= bytes;
    return inside
        ? slicesAddress
            + (keyHash & sliceMask) * sliceLength
            + entriesOffset
            + (long) first * chunkLength
        : NOWHERE;
  }

  private boolean hasKey(byte[] key, int offset, int length) {
    long entries = slice + entriesOffset;
    if (chunk < 0
        || chunk >= chunks
        || !place.locate(
            entries + (long) chunk * chunkLength, entries + (long) chunks * chunkLength)
        || place.keyLength != length) {
      return false;
    }
    long address = place.keyAddress;
    int at = 0;
    for (; at + Long.BYTES <= length; at += Long.BYTES) {
      if ((long) LONG.get(key, offset + at) != MEMORY.readLong(address + at)) {
        return false;
      }
    }
    for (; at < length; at++) {
      if (key[offset + at] != MEMORY.readByte(address + at)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int valueLength() {
    return place.valueLength;
  }

  @Override
  public void read(int offset, byte[] target, int targetOffset, int length) {
    place.read(offset, target, targetOffset, length);
  }

  /**
   * Writes a value in place of the one that was found, if it takes just as many chunks. False if it
   * does not; then nothing has changed.
   */
  public boolean overwrite(Data<byte[]> value) {
    int length = Math.toIntExact(value.size());
    int prefixLength = EntryWalk.stopBitLength(place.valueLength);
    long beforeValue = place.valueAddress - place.entryAddress;
    if (EntryWalk.stopBitLength(length) != prefixLength
        || geometry.chunksOf(beforeValue + length)
            != geometry.chunksOf(beforeValue + place.valueLength)) {
      return false;
    }
    writeValue(value, length, place.valueAddress - prefixLength);
    place.valueLength = length;
    return true;
  }

  /**
   * Replaces the entry that was found with one of any size, which keeps its slot. False if no room
   * was found soon; then nothing has changed.
   *
   * <p>A process that is killed in between leaves a torn entry or none, and never two of one key.
   */
  public boolean resize(byte[] key, long keyHash, Data<byte[]> value) {
    int length = Math.toIntExact(value.size());
    long keyEnd = place.keyAddress + place.keyLength - place.entryAddress;
    int held = geometry.chunksOf(place.valueAddress + place.valueLength - place.entryAddress);
    int wanted = geometry.chunksOf(keyEnd + EntryWalk.stopBitLength(length) + length);
    int first = room.exchange(keyHash & sliceMask, chunk, held, wanted);
    if (first == SliceCapacity.NONE) {
      return false;
    }
    int kept = first == chunk ? wanted : 0;
    if (kept < held) {
      MEMORY.setMemory(
          place.entryAddress + (long) kept * chunkLength,
          (long) (held - kept) * chunkLength,
          (byte) 0);
    }
    chunk = first;
    writeEntry(key, value, length);
    return true;
  }

  /**
   * Adds the entry of a key that was just looked for and not found. False if no room was found
   * soon; then nothing has changed.
   *
   * <p>A process that is killed in between leaves an entry without a slot, or none.
   *
   * @param keyHash of the key that was looked for
   */
  public boolean add(byte[] key, long keyHash, Data<byte[]> value) {
    int length = Math.toIntExact(value.size());
    long valueOffset = (long) EntryWalk.stopBitLength(key.length) + key.length;
    long end = valueOffset + EntryWalk.stopBitLength(length) + length;
    boolean hasSlot = geometry.slotAt(slice, slot) == 0;
    chunk =
        hasSlot ? room.take(geometry.sliceOf(keyHash), geometry.chunksOf(end)) : SliceCapacity.NONE;
    if (chunk == SliceCapacity.NONE) {
      return false;
    }
    writeEntry(key, value, length);
    return true;
  }

  /** Writes an entry at the current chunk, and points the current slot to it. */
  private void writeEntry(byte[] key, Data<byte[]> value, int length) {
    long address = slice + geometry.chunkOffset(chunk);
    long keyAddress = writeLength(key.length, address);
    MEMORY.writeBytes(keyAddress, key, 0, key.length);
    writeValue(value, length, keyAddress + key.length);
    geometry.setSlot(slice, slot, slotKey | (long) chunk << geometry.slotKeyBits());
  }

  /** Empties the map, whatever is in it: where all is zero there is nothing. */
  public void clear() {
    long headers = slicesAddress - (long) geometry.slices() * geometry.headerLength();
    for (int i = 0; i < geometry.slices(); i++) {
      MEMORY.setMemory(
          slicesAddress + i * geometry.sliceLength(), geometry.sliceLength(), (byte) 0);
      MEMORY.setMemory(
          headers + (long) i * geometry.headerLength(), SliceIndex.HEADER_LENGTH, (byte) 0);
    }
  }

  private void writeValue(Data<byte[]> value, int length, long address) {
    memory.set(writeLength(length, address), length);
    value.writeTo(memory, 0);
  }

  /** Writes a length and returns the address behind it. */
  private static long writeLength(int length, long address) {
    int rest = length;
    long at = address;
    for (; rest > 0x7f; rest >>>= 7) {
      MEMORY.writeByte(at++, (byte) (rest | 0x80));
    }
    MEMORY.writeByte(at, (byte) rest);
    return at + 1;
  }
}
