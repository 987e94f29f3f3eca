package io.starling.storage.chronicle;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.mapfile.EntryJudge;
import io.starling.storage.record.Lookup;
import io.starling.storage.record.RecordLayout;
import io.starling.storage.segment.EntrySize;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** Judges the entries of a store while its file is read, and counts them. */
final class EntryRecords implements EntryJudge {
  private static final int VALUE_LENGTH_MAX =
      RecordLayout.HEAD_LENGTH_MAX + ChronicleSegmentStore.INLINE_LENGTH_MAX;

  private final Lookup record = new Lookup();
  private final TreeMap<Long, LargeValue> largeValues = new TreeMap<>();
  private long usedBytes;

  @Override
  public boolean isPlausible(int keyLength, int valueLength) {
    return keyLength <= Key.STORED_LENGTH_MAX
        && valueLength >= RecordLayout.FIXED_LENGTH
        && valueLength <= VALUE_LENGTH_MAX;
  }

  @Override
  public boolean accept(byte[] bytes, int keyLength, int valueOffset, int valueLength) {
    if (!readHead(bytes, keyLength, valueOffset, valueLength)
        || !inlineValueMatches(bytes, valueOffset + valueLength)) {
      return false;
    }
    usedBytes += EntrySize.of(record);
    if (record.inParts) {
      Key key = Key.of(Arrays.copyOf(bytes, keyLength));
      largeValues.put(record.partsId(), new LargeValue(key, record.valueLength));
    }
    return true;
  }

  private boolean readHead(byte[] bytes, int keyLength, int valueOffset, int valueLength) {
    System.arraycopy(
        bytes, valueOffset, record.head, 0, Math.min(valueLength, RecordLayout.HEAD_LENGTH_MAX));
    return record.of(bytes, 0, keyLength, /* hash= */ 0).decodeHead(valueLength);
  }

  /** Whether the parts of a large value match is seen when they are read. */
  private boolean inlineValueMatches(byte[] bytes, int end) {
    return record.inParts
        || Entry.hashValue(bytes, end - record.valueLength, record.valueLength) == record.valueHash;
  }

  @Override
  public void discard(byte[] bytes, int keyLength, int valueOffset, int valueLength) {
    boolean _ = readHead(bytes, keyLength, valueOffset, valueLength);
    usedBytes -= EntrySize.of(record);
    if (record.inParts) {
      largeValues.remove(record.partsId());
    }
  }

  /** What the entries count against {@code maxmemory}. */
  long usedBytes() {
    return usedBytes;
  }

  /** The values that lie in parts, by the ids of their parts. */
  SortedMap<Long, LargeValue> largeValues() {
    return largeValues;
  }

  /** A value that lies in parts. */
  record LargeValue(Key key, int length) {}
}
