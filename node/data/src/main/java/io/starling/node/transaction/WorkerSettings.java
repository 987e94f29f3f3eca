package io.starling.node.transaction;

/**
 * The sizes by which a large request works.
 *
 * @param stepBytes of the pages of a Stage step, and of a part of the log. A new value of half that
 *     size gets a staged file of its own
 * @param lockedBytes the size of the locks in one segment at which it locks that segment whole
 * @param namedKeys that an intent with a log names at most
 * @param firstWaits for single keys, after which the first evaluation guesses
 * @param heapPageBytes of pages that it always keeps on the heap
 * @param firstShareBytes of the memory budget
 */
public record WorkerSettings(
    int stepBytes,
    long lockedBytes,
    int namedKeys,
    int firstWaits,
    int heapPageBytes,
    long firstShareBytes) {
  public static final WorkerSettings DEFAULT =
      new WorkerSettings(256 << 10, 30L << 20, 1_000, 16, 4 << 20, 16L << 20);

  /** The heap that a request takes besides its keys, its reply and its commands' work. */
  public long baseBytes() {
    return firstShareBytes / 2;
  }
}
