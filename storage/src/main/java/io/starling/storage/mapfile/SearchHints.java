package io.starling.storage.mapfile;

import java.util.Arrays;

/**
 * Where the last search for room ended in one slice, for each range of entry sizes.
 *
 * <p>Large entries that change their size leave thousands of holes, which first fit would pass at
 * every write. A search resumes from a hint instead. The hints are dropped now and then, so room
 * that was freed before them is used soon, and the end of the slice stays free as with first fit.
 */
final class SearchHints {
  private static final int SIZE_CLASSES = 24;
  private static final int CHUNKS_PER_CLASS = 8;
  private static final int SEARCHES_PER_RESET_MIN = 128;

  /** A search after a reset may pass the whole slice, so a large slice is reset less often. */
  private static final int ENTRIES_PER_SEARCH = 64;

  private final int[] starts = new int[SIZE_CLASSES];
  private final int searchesPerReset;
  private int searches;

  SearchHints(int entriesMax) {
    this.searchesPerReset = Math.max(SEARCHES_PER_RESET_MIN, entriesMax / ENTRIES_PER_SEARCH);
  }

  /** The chunk from which to look for so many free ones. */
  int start(int chunks) {
    return starts[sizeClass(chunks)];
  }

  void found(int chunks, int first) {
    starts[sizeClass(chunks)] = first + chunks;
    if (++searches == searchesPerReset) {
      reset();
    }
  }

  void reset() {
    searches = 0;
    Arrays.fill(starts, 0);
  }

  private static int sizeClass(int chunks) {
    return Math.min(chunks / CHUNKS_PER_CLASS, SIZE_CLASSES - 1);
  }
}
