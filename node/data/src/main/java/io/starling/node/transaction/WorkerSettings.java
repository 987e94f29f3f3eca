package io.starling.node.transaction;

/**
 * The sizes by which a large request works.
 *
 * @param stepBytes of the pages of a Stage step, and of a part of the log. A new value of half that
 *     size gets a staged file of its own
 * @param lockedBytes the size of the locks in one segment at which it locks that segment whole
 * @param firstWaits for single keys, after which the first evaluation guesses
 * @param heapPageBytes of pages that it always keeps on the heap
 * @param firstShareBytes of the memory budget
 */
public record WorkerSettings(
    int stepBytes, long lockedBytes, int firstWaits, int heapPageBytes, long firstShareBytes) {
  public static final WorkerSettings DEFAULT =
      new WorkerSettings(128 << 10, 30L << 20, 16, 4 << 20, 16L << 20);

  /** The heap that a request takes besides its keys, its reply and its commands' work. */
  public long baseBytes() {
    return firstShareBytes / 2;
  }
}
