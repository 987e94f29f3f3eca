package io.starling.storage.chronicle;

import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.storage.mapfile.StoredValue;
import io.starling.storage.record.RecordLayout;
import io.starling.storage.segment.StoreFullException;
import java.util.Set;
import net.openhft.chronicle.hash.Data;
import org.jspecify.annotations.Nullable;

/**
 * Large values, cut into parts of a little under 32 KiB in a table of their own: in one table with
 * small values they would have to find that much room in a row.
 *
 * <p>A value is written under a new id, then the record of its key is made to name that id, then
 * the parts under the old id are removed. What a crash leaves behind is swept when the store is
 * opened.
 */
final class ValueParts {
  private static final int PART_LENGTH = PartRecords.PART_LENGTH;

  private final ChronicleTable table;
  private final PartRecords records = new PartRecords();
  private final byte[] keyBytes = new byte[PartRecords.KEY_LENGTH];
  private final byte[] checksum = new byte[PartRecords.CHECKSUM_LENGTH];
  private long nextId = 1;

  ValueParts(ChronicleTable table) {
    this.table = table;
  }

  ChronicleTable table() {
    return table;
  }

  /**
   * Forgets the parts of all other values, and never gives out the id of one of these again.
   *
   * @param live ids that records name
   */
  void sweep(Set<Long> live) {
    for (long id : live) {
      nextId = Math.max(nextId, id + 1);
    }
    table.retain(entry -> {
      long id = idOf(entry.key());
      nextId = Math.max(nextId, id + 1);
      return live.contains(id);
    });
  }

  private static long idOf(Data<byte[]> key) {
    return key.bytes().readLong(key.offset());
  }

  /**
   * Writes a value and returns its new id.
   *
   * @throws StoreFullException if there is no room; then nothing has changed
   */
  long write(byte[] bytes, int offset, int valueLength) {
    table.reserve(valueLength);
    long id = nextId++;
    // No field: it refers to the value, and each segment would keep its last one on the heap.
    HeapBytes part = new HeapBytes();
    try {
      for (int at = 0; at < valueLength; at += PART_LENGTH) {
        int length = Math.min(PART_LENGTH, valueLength - at);
        long keyHash = setKey(id, at / PART_LENGTH);
        RecordLayout.putInt(checksum, 0, records.checksum(keyBytes, bytes, offset + at, length));
        table.put(
            keyBytes, keyHash, part.set(checksum, checksum.length, bytes, offset + at, length));
      }
      return id;
    } catch (StoreFullException full) {
      remove(id, valueLength);
      throw full;
    }
  }

  /** The value of that length under the id, unchecked, or null if any of it is missing. */
  byte @Nullable [] read(long id, int length) {
    byte[] value = new byte[length];
    for (int at = 0; at < length; at += PART_LENGTH) {
      int wanted = Math.min(PART_LENGTH, length - at);
      StoredValue found = table.find(keyBytes, setKey(id, at / PART_LENGTH));
      if (found == null || found.valueLength() != PartRecords.CHECKSUM_LENGTH + wanted) {
        return null;
      }
      found.read(PartRecords.CHECKSUM_LENGTH, value, at, wanted);
    }
    return value;
  }

  /** A range of that value, or null if a part in it is missing or fails its checksum. */
  byte @Nullable [] range(long id, int length, int from, int to) {
    byte[] range = new byte[to - from];
    byte[] part = new byte[PART_LENGTH];
    for (int at = from - from % PART_LENGTH; at < to; at += PART_LENGTH) {
      int wanted = Math.min(PART_LENGTH, length - at);
      StoredValue found = table.find(keyBytes, setKey(id, at / PART_LENGTH));
      if (found == null || found.valueLength() != PartRecords.CHECKSUM_LENGTH + wanted) {
        return null;
      }
      found.read(0, checksum, 0, checksum.length);
      found.read(checksum.length, part, 0, wanted);
      if (RecordLayout.getInt(checksum, 0) != records.checksum(keyBytes, part, 0, wanted)) {
        return null;
      }
      int start = Math.max(from, at);
      System.arraycopy(part, start - at, range, start - from, Math.min(to, at + wanted) - start);
    }
    return range;
  }

  void remove(long id, int length) {
    for (int at = 0; at < length; at += PART_LENGTH) {
      setKey(id, at / PART_LENGTH);
      table.remove(keyBytes);
    }
  }

  /** Sets the key of a part and returns its hash. */
  private long setKey(long id, int index) {
    RecordLayout.putLong(keyBytes, 0, id);
    RecordLayout.putInt(keyBytes, Long.BYTES, index);
    return Hashing.xxh64().hashBytesToLong(keyBytes);
  }
}
