package io.starling.storage.chronicle;

import java.util.zip.CRC32C;

/** The checksum of a record: of its key and of its head behind the place of the checksum itself. */
final class RecordChecksum {
  private RecordChecksum() {}

  static int of(byte[] key, byte[] head, int headLength) {
    // The JIT removes this allocation, whereas an instance for each store costs a cache miss.
    CRC32C crc = new CRC32C();
    crc.update(key, 0, key.length);
    crc.update(head, RecordLayout.FLAGS, headLength - RecordLayout.FLAGS);
    return (int) crc.getValue();
  }
}
