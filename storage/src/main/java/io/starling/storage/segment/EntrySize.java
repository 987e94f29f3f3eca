package io.starling.storage.segment;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.record.EntryView;

/** What an entry counts against {@code maxmemory}, and how large one may be. */
public final class EntrySize {
  /**
   * What storing an entry takes beyond its key and value, in bytes: roughly, and the same
   * everywhere.
   */
  private static final int OVERHEAD = 64;

  private EntrySize() {}

  /** Bytes of an entry: its key, its value, and the overhead. */
  public static long of(Key key, EntryHeader header) {
    return of(key, header.valueLength());
  }

  public static long of(Key key, int valueLength) {
    return (long) key.length() + valueLength + OVERHEAD;
  }

  public static long of(EntryView entry) {
    return (long) entry.keyLength + entry.valueLength + OVERHEAD;
  }

  /**
   * Holds the limits that every store keeps.
   *
   * @throws IllegalArgumentException naming the limit: whoever lets clients in has checked before
   */
  public static void check(int keyLength, int valueLength) {
    if (keyLength > Key.STORED_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "a key must be at most " + Key.STORED_LENGTH_MAX + " bytes, not " + keyLength);
    }
    if (valueLength > Entry.VALUE_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "a value must be at most " + Entry.VALUE_LENGTH_MAX + " bytes, not " + valueLength);
    }
  }
}
