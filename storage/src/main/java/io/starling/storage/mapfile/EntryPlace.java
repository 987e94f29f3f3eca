package io.starling.storage.mapfile;

import java.util.Objects;
import net.openhft.chronicle.core.Memory;
import net.openhft.chronicle.core.OS;

/** Where an entry lies in memory. Nothing outside of its slice is read, whatever the bytes are. */
final class EntryPlace {
  private static final Memory MEMORY = OS.memory();

  private static final int ONE_BYTE_MAX = 0x7f;

  long entryAddress;
  long keyAddress;
  int keyLength;
  long valueAddress;
  int valueLength;

  /**
   * Goes to what begins at a chunk. False if no entry can; then nothing may be asked.
   *
   * @param slice the address of the slice
   */
  boolean locate(MapGeometry geometry, long slice, int chunk) {
    return chunk >= 0
        && chunk < geometry.chunks()
        && locate(slice + geometry.chunkOffset(chunk), slice + geometry.chunksEnd());
  }

  /** The same for the address of a chunk, and the end of its slice. */
  boolean locate(long address, long end) {
    entryAddress = address;
    keyLength = lengthAt(address, end);
    keyAddress = address + (keyLength <= ONE_BYTE_MAX ? 1 : EntryWalk.stopBitLength(keyLength));
    long keyEnd = keyAddress + keyLength;
    if (keyLength < 0 || keyEnd >= end) {
      return false;
    }
    valueLength = lengthAt(keyEnd, end);
    valueAddress =
        keyEnd + (valueLength <= ONE_BYTE_MAX ? 1 : EntryWalk.stopBitLength(valueLength));
    return valueLength >= 0 && valueAddress + valueLength <= end;
  }

  private static int lengthAt(long address, long end) {
    int length = 0;
    for (int i = 0; i < EntryWalk.STOP_BIT_BYTES_MAX && address + i < end; i++) {
      int bits = MEMORY.readByte(address + i);
      length |= (bits & 0x7f) << (7 * i);
      if (bits >= 0) {
        return length;
      }
    }
    return -1;
  }

  byte[] key() {
    byte[] key = new byte[keyLength];
    MEMORY.readBytes(keyAddress, key, 0, keyLength);
    return key;
  }

  void readKey(byte[] target, int targetOffset) {
    Objects.checkFromIndexSize(targetOffset, keyLength, target.length);
    MEMORY.readBytes(keyAddress, target, targetOffset, keyLength);
  }

  void read(int offset, byte[] target, int targetOffset, int length) {
    Objects.checkFromIndexSize(offset, length, valueLength);
    Objects.checkFromIndexSize(targetOffset, length, target.length);
    MEMORY.readBytes(valueAddress + offset, target, targetOffset, length);
  }
}
