package io.starling.node.disk;

import io.starling.storage.directory.Ballast;
import io.starling.storage.journal.JournalSettings;
import java.nio.file.Path;
import java.time.Duration;

/**
 * How a node uses its disk.
 *
 * @param directory of the data
 * @param syncBeforeAcknowledging whether a write is on disk before it is acknowledged
 * @param syncInterval how often the journal is synced otherwise
 * @param reserveBytes free space that is left alone
 * @param journal measures of the journal
 * @param checkpointBytes the journal is cut when it has grown by so much, if little is stored
 */
public record DiskSettings(
    Path directory,
    boolean syncBeforeAcknowledging,
    Duration syncInterval,
    long reserveBytes,
    JournalSettings journal,
    long checkpointBytes) {
  /** A full file of the journal starts a checkpoint after this time at the latest. */
  static final Duration CHECKPOINT_AGE = Duration.ofMinutes(5);

  private static final long CHECKPOINT_BYTES_DEFAULT = 96L << 20;
  private static final int STORED_TO_JOURNALLED = 2;

  /** What the journal holds is replayed after a kill. */
  private static final int CHECKPOINT_GROWTH_MAX = 2;

  /** Under sustained writes, a small node would otherwise sync all its files every few seconds. */
  private static final int BUSY_FACTOR = 3;

  /** With less, a long journal would take the space that stores need to grow. */
  private static final long AMPLE_FREE_BYTES = 1L << 30;

  /** Linux writes dirty pages back after this time, so rarer checkpoints would save nothing. */
  private static final Duration WRITEBACK_AGE = Duration.ofSeconds(30);

  public DiskSettings {
    if (reserveBytes < 0 || checkpointBytes < 1 || syncInterval.toMillis() < 1) {
      throw new IllegalArgumentException(
          "invalid disk settings: reserve "
              + reserveBytes
              + " bytes, checkpoint "
              + checkpointBytes
              + " bytes, sync interval "
              + syncInterval);
    }
  }

  /** The usual measures. */
  public static DiskSettings of(Path directory, boolean syncBeforeAcknowledging, long reserve) {
    return new DiskSettings(
        directory,
        syncBeforeAcknowledging,
        Duration.ofSeconds(1),
        reserve,
        JournalSettings.DEFAULT,
        CHECKPOINT_BYTES_DEFAULT);
  }

  /** Enough for the journal of a full disk, and for small stores to shrink. */
  Ballast ballast() {
    return new Ballast(directory, Math.min(reserveBytes, 3L * journal.fileLength()));
  }

  /**
   * By how much the journal may grow beside so many bytes of entries. A checkpoint writes each page
   * that was touched, and the next write to it is a page fault: with scattered writes that is all
   * that is stored, each time.
   *
   * <p>A fixed limit would make a bulk load quadratic, so it applies only once the last checkpoint
   * is old.
   */
  long checkpointBytesFor(long storedBytes, long freeBytes, Duration sinceLast) {
    boolean recent = sinceLast.compareTo(WRITEBACK_AGE) < 0 && freeBytes >= AMPLE_FREE_BYTES;
    return Math.clamp(
        storedBytes / STORED_TO_JOURNALLED,
        recent ? BUSY_FACTOR * checkpointBytes : checkpointBytes,
        recent ? Long.MAX_VALUE : CHECKPOINT_GROWTH_MAX * checkpointBytes);
  }
}
