package io.starling.storage.buffer;

import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import org.jspecify.annotations.Nullable;

/**
 * Pages that the stores of one loop read again and again. A hit saves the lookup, the copy and the
 * check of the hash. Each page has one possible slot, and displaces whatever is there.
 *
 * <p>A store takes a new owner number to forget all its pages, and evicts each page that it
 * changes.
 */
final class PageCache {
  static final long NO_OWNER = 0;

  /** Inner nodes have up to 1 KiB, so this holds about 2 MiB at most. */
  static final int SLOTS = 2048;

  /** Odd, with well-mixed bits: pages of different segments have the same keys. */
  private static final long OWNER_FACTOR = 0x9e3779b97f4a7c15L;

  // The words that name the page of a slot. They lie together, so a lookup has one cache miss.
  private static final int TAG = 0;
  private static final int OWNER = 1;
  private static final int FILE = 2;
  private static final int NUMBER = 3;
  private static final int WORDS = 4;

  private final long[] names = new long[WORDS * SLOTS];
  private final byte[] @Nullable [] pages = new byte[SLOTS][];
  private long lastOwner = NO_OWNER;

  long newOwner() {
    return ++lastOwner;
  }

  byte @Nullable [] get(long owner, Key page) {
    int slot = slot(tag(owner, page.placementHash()));
    int at = WORDS * slot;
    return names[at + OWNER] == owner
            && names[at + FILE] == StoredKeys.fileOf(page)
            && names[at + NUMBER] == StoredKeys.numberOf(page)
        ? pages[slot]
        : null;
  }

  void put(long owner, Key page, byte[] bytes) {
    long tag = tag(owner, page.placementHash());
    int at = WORDS * slot(tag);
    names[at + TAG] = tag;
    names[at + OWNER] = owner;
    names[at + FILE] = StoredKeys.fileOf(page);
    names[at + NUMBER] = StoredKeys.numberOf(page);
    pages[slot(tag)] = bytes;
  }

  /** Takes the hash of any key. */
  void evict(long owner, long keyHash) {
    long tag = tag(owner, keyHash);
    if (names[WORDS * slot(tag) + TAG] == tag) {
      pages[slot(tag)] = null;
    }
  }

  private static long tag(long owner, long keyHash) {
    return keyHash + owner * OWNER_FACTOR;
  }

  private static int slot(long tag) {
    return (int) (tag >>> Integer.SIZE) & (SLOTS - 1);
  }
}
