package io.starling.storage.buffer;

import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.EntryView;
import io.starling.storage.record.RecordLayout;
import net.openhft.chronicle.core.Memory;
import net.openhft.chronicle.core.OS;

/** Copies records of an {@link EntryBuffer} to the heap, one at a time, into a reused array. */
final class RecordCopy {
  private static final Memory MEMORY = OS.memory();
  private static final int KEPT_BYTES_MAX = 128 << 10;

  private final EntryRecord view = new EntryRecord();
  private byte[] bytes = new byte[256];

  static int lengthOf(long record) {
    return EntryRecord.KEY
        + MEMORY.readInt(record + EntryRecord.KEY_LENGTH)
        + MEMORY.readInt(record + EntryRecord.STORED_LENGTH);
  }

  /** Bytes of a record, by their offsets in it. */
  static byte[] range(long record, int from, int to) {
    byte[] range = new byte[to - from];
    MEMORY.readBytes(record + from, range, 0, range.length);
    return range;
  }

  /** Whether a record has this key. If so, {@link #head} shows it. */
  boolean loadHeadIfKeyIs(long record, EntryView key) {
    copyHead(record);
    return EntryRecord.hasKey(bytes, 0, key.keyBytes, key.keyOffset, key.keyLength);
  }

  /** The record that was last loaded. Its value must be read with {@link #range}. */
  EntryRecord head(long keyHash) {
    return view.read(bytes, 0, keyHash);
  }

  EntryRecord loadHead(long record, long keyHash) {
    copyHead(record);
    return head(keyHash);
  }

  private void copyHead(long record) {
    int stored = MEMORY.readInt(record + EntryRecord.STORED_LENGTH);
    copy(
        record,
        EntryRecord.KEY
            + MEMORY.readInt(record + EntryRecord.KEY_LENGTH)
            + (stored < RecordLayout.HEAD_LENGTH_MAX ? stored : RecordLayout.HEAD_LENGTH_MAX));
  }

  /** The whole record, until the next call. */
  EntryRecord load(long record, long keyHash) {
    int length = lengthOf(record);
    if (length > KEPT_BYTES_MAX) {
      return new EntryRecord().read(range(record, 0, length), 0, keyHash);
    }
    copy(record, length);
    return view.read(bytes, 0, keyHash);
  }

  private void copy(long record, int length) {
    if (length > bytes.length) {
      bytes = new byte[Math.max(length, Math.min(2 * bytes.length, KEPT_BYTES_MAX))];
    }
    MEMORY.readBytes(record, bytes, 0, length);
  }
}
