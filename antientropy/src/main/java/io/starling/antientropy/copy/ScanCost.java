package io.starling.antientropy.copy;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;

/**
 * Estimates background work without a clock, so that it can be budgeted deterministically. The unit
 * is reading the header of one entry with a short key.
 */
public final class ScanCost {
  /** Opening a slice, even an empty one. */
  public static final int SLICE = 32;

  private static final int REMOVAL_FACTOR = 6;
  private static final int KEY_BYTES_PER_UNIT = 256;
  private static final int VALUE_BYTES_PER_UNIT = 1024;

  private ScanCost() {}

  /** The cost of visiting an entry in a scan. */
  public static long ofVisit(Key key) {
    return 1L + key.length() / KEY_BYTES_PER_UNIT;
  }

  /** The cost of removing an entry, which includes zeroing its value. */
  public static long ofRemoval(Key key, EntryHeader header) {
    return REMOVAL_FACTOR * ofVisit(key) + header.valueLength() / VALUE_BYTES_PER_UNIT;
  }
}
