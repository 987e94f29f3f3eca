package io.starling.storage.journal;

import io.starling.storage.record.EntryRecord;

/** A view of a put of the journal whose entries are {@link EntryRecord}s. One object is reused. */
public final class EncodedPut {
  private byte[] bytes = {};
  private int start;
  private int end;

  EncodedPut() {}

  /**
   * Moves to the journal record in part of an array.
   *
   * @throws IllegalArgumentException if it does not consist of the entries that it claims
   */
  EncodedPut of(byte[] array, int at, int length) {
    bytes = array;
    start = at;
    end = at + length;
    int count = 0;
    int next = firstEntry();
    for (; next < end && EntryRecord.isWellFormed(bytes, next, end); count++) {
      next = EntryRecord.endOf(bytes, next);
    }
    if (next != end || count == 0 || count != JournalCodec.entryCountAt(bytes, at)) {
      throw new IllegalArgumentException(
          "malformed entries in a journal record of segment " + segment());
    }
    return this;
  }

  int segment() {
    return JournalCodec.segmentAt(bytes, start);
  }

  /**
   * The array with the entries, unchanged until {@link RecordedChanges.Visitor#endOfFile} returns.
   */
  byte[] bytes() {
    return bytes;
  }

  int firstEntry() {
    return start + JournalCodec.RECORDS_HEAD_LENGTH;
  }

  /** The offset behind the last entry. */
  int end() {
    return end;
  }

  JournalRecord decode() {
    return JournalCodec.decode(bytes, start, end - start);
  }
}
