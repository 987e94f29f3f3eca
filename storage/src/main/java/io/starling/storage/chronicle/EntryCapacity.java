package io.starling.storage.chronicle;

import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.hash.Data;
import net.openhft.chronicle.map.MapEntry;

/**
 * The chunks allocated to an entry that is being removed. They may be written until the next
 * operation on the map.
 *
 * @param memory the mapped slice
 * @param start offset of the first chunk
 * @param length total length of the chunks
 */
record EntryCapacity(BytesStore<?, ?> memory, long start, long length) {
  static EntryCapacity of(MapEntry<byte[], byte[]> entry, TableShape shape) {
    Data<byte[]> value = entry.value();
    long keySize = entry.key().size();
    long start = value.offset() - TableShape.lengthBefore(keySize, value.size());
    long length = (long) shape.chunks(keySize, value.size()) * shape.chunkSize();
    return new EntryCapacity((BytesStore<?, ?>) value.bytes(), start, length);
  }

  /** Leaves nothing of the entry. */
  void zero() {
    memory.zeroOut(start, start + length);
  }
}
