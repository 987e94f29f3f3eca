package io.starling.storage.chronicle;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.mapfile.StoredValue;
import io.starling.storage.record.Lookup;
import io.starling.storage.record.RecordLayout;

/**
 * Reads the records of a table. One object serves all calls of its owner: it holds what the last
 * {@link #read} found.
 */
final class RecordReader {
  private final Lookup found = new Lookup();

  /** Reads the head of a record where it lies; false if it is damaged. */
  static boolean readHead(StoredValue stored, Lookup into) {
    int length = stored.valueLength();
    stored.read(0, into.head, 0, Math.min(length, RecordLayout.HEAD_LENGTH_MAX));
    return into.decodeHead(length);
  }

  /** The value behind a head that is intact and names no parts. */
  static byte[] inlineValue(StoredValue stored, int valueLength) {
    byte[] value = new byte[valueLength];
    stored.read(stored.valueLength() - valueLength, value, 0, valueLength);
    return value;
  }

  /** Reads the head of a record where it lies. The key is part of the checksum. */
  void read(byte[] key, StoredValue stored) {
    boolean _ = readHead(stored, found.of(key, 0, key.length, /* hash= */ 0));
  }

  /** The same of a record in part of an array. */
  void read(byte[] key, byte[] bytes, int offset, int length) {
    System.arraycopy(bytes, offset, found.head, 0, Math.min(length, RecordLayout.HEAD_LENGTH_MAX));
    boolean _ = found.of(key, 0, key.length, /* hash= */ 0).decodeHead(length);
  }

  /**
   * Whether key and header match their checksum. If not, only {@link #valueLength} may be asked: it
   * is then what lies in the record.
   */
  boolean intact() {
    return found.present;
  }

  /** Whether the value lies in parts elsewhere. */
  boolean inParts() {
    return found.inParts;
  }

  long partsId() {
    return found.partsId();
  }

  int valueLength() {
    return found.valueLength;
  }

  EntryHeader header() {
    return found.header();
  }

  /** The value of an intact record that is not in parts. */
  byte[] inlineValue(StoredValue stored) {
    return inlineValue(stored, valueLength());
  }
}
