package io.starling.storage.chronicle;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a table moves into a smaller file: when its peak content during a whole window would
 * fit a file of half the size. Using the peak keeps a table that is emptied and refilled all the
 * time from being copied back and forth. On a full disk, a tenth of the file is worth saving, and
 * windows are short.
 */
final class ShrinkPolicy {
  static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long SAVED_BYTES_MIN = 128 << 10;

  private long lifetimePeakChunks;
  private long peakChunks;
  private long peakEntries;
  private long windowStartNanos;
  private boolean started;

  /**
   * @param presized whether the table was sized for entries that are still to come; it then shrinks
   *     only after it has lost half of its content
   */
  ShrinkPolicy(boolean presized) {
    this.lifetimePeakChunks = presized ? 0 : Long.MAX_VALUE;
  }

  /** To be called after each put. */
  void observe(FixedTable table) {
    peakChunks = Math.max(peakChunks, table.chunkCount());
    peakEntries = Math.max(peakEntries, table.entryCount());
  }

  boolean isWindowOver(long nowNanos, boolean diskShort) {
    return !started || nowNanos - windowStartNanos >= WINDOW_NANOS / (diskShort ? 5 : 1);
  }

  /** Starts the next window, and returns the shape to move into, if any. */
  Optional<TableShape> endWindow(FixedTable table, long nowNanos, boolean diskShort) {
    lifetimePeakChunks = Math.max(lifetimePeakChunks, peakChunks);
    TableShape smaller = table.spread().fit(table.shape().shrunkFor(peakEntries, peakChunks), 0);
    long savedBytes = table.shape().fileBytes() - smaller.fileBytes();
    boolean shrinks =
        started
            && peakChunks < lifetimePeakChunks / 2
            && savedBytes
                >= (diskShort
                    ? smaller.fileBytes() / 9
                    : Math.max(SAVED_BYTES_MIN, smaller.fileBytes()));
    started = true;
    windowStartNanos = nowNanos;
    peakChunks = table.chunkCount();
    peakEntries = table.entryCount();
    return shrinks ? Optional.of(smaller) : Optional.empty();
  }
}
