package io.starling.storage.chronicle;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.RecordLayout;

/** Encodes entries as {@link RecordLayout} says. One object serves all calls of its owner. */
final class RecordWriter {
  private static final byte[] NONE = new byte[0];

  private final byte[] head = new byte[RecordLayout.HEAD_LENGTH_MAX];
  private final HeapBytes stored = new HeapBytes();

  /** A record with the value in it. Valid until the next call. */
  HeapBytes withValue(Key key, Entry entry) {
    return sealed(key, RecordLayout.writeHead(entry.header(), head, 0), entry.value());
  }

  /** The same of an entry that is encoded already. */
  HeapBytes withValue(EntryRecord record) {
    return stored.set(NONE, 0, record.keyBytes, record.headOffset, record.end - record.headOffset);
  }

  /** A record that names the parts of its value. Valid until the next call. */
  HeapBytes withParts(Key key, EntryHeader header, long partsId) {
    int length = RecordLayout.writeHead(header, head, 0);
    return sealed(
        key, RecordLayout.referToParts(head, length, header.valueLength(), partsId), NONE);
  }

  /** Lets go of the array of the last record. */
  void release() {
    stored.set(NONE);
  }

  private HeapBytes sealed(Key key, int headLength, byte[] value) {
    RecordLayout.seal(key.bytes(), head, 0, headLength);
    return stored.set(head, headLength, value, 0, value.length);
  }
}
