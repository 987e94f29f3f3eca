package io.starling.storage.buffer;

import static io.starling.storage.chronicle.ChronicleSegmentStore.INLINE_LENGTH_MAX;

import io.starling.storage.segment.SegmentStore;

/** Estimates whether the buffered changes of a store fit into the present files of its map. */
final class MapRoom {
  /** A map grows into a new file of at most about this many times its content. */
  private static final int GROWTH_FACTOR = 3;

  private static final long FILE_BYTES_MIN = 1 << 20;

  private final SegmentStore map;

  /** What the open changes add to the file of large values; negative if they free room there. */
  private long morePartBytes;

  private int longestInParts;

  MapRoom(SegmentStore map) {
    this.map = map;
  }

  /** Notes an open change, with the lengths of the old and the new value; 0 for none. */
  void replace(int oldLength, int newLength) {
    if (oldLength > INLINE_LENGTH_MAX) {
      morePartBytes -= oldLength;
    }
    if (newLength > INLINE_LENGTH_MAX) {
      morePartBytes += newLength;
      longestInParts = Math.max(longestInParts, newLength);
    }
  }

  /** There are no open changes any more. */
  void reset() {
    morePartBytes = 0;
    longestInParts = 0;
  }

  /** Whether a store of this size needs a larger file. No changes may be sealed. */
  boolean isOutgrownBy(long entryCount, long usedBytes) {
    long moreEntries = entryCount - map.entryCount();
    long moreBytes = usedBytes - map.usedBytes() - morePartBytes;
    // A large value is written before the one that it replaces is freed.
    return ((moreEntries > 0 || moreBytes > 0) && !map.fits(moreEntries, moreBytes, 0))
        || (longestInParts > 0
            && !map.fits(0, Math.max(0, morePartBytes) + longestInParts, longestInParts));
  }

  /** Whether the map can reach this size, in its files or in larger ones. */
  boolean canHold(long entryCount, long usedBytes, int longestValue, long spareBytes) {
    return GROWTH_FACTOR * usedBytes + FILE_BYTES_MIN <= spareBytes
        || map.fits(entryCount - map.entryCount(), usedBytes - map.usedBytes(), longestValue);
  }
}
