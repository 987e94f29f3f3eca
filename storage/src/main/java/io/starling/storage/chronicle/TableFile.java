package io.starling.storage.chronicle;

import io.starling.storage.directory.FileErrors;
import io.starling.storage.segment.StoreUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The file that a table lies in at present, and making it durable while the owner goes on.
 *
 * <p>When a table has moved into a new file, the old one stays until the new one is synced:
 * whatever happens to the machine in between, there is one that was whole at the last sync, and the
 * journal holds all that came later. This is why the older of two is the one to open after an
 * unclean stop.
 *
 * <p>Thread rule: {@link #sync} in a disk thread, everything else in the thread of the owner. It
 * waits for the disk only if it moves the table again and again during one sync, as a client does
 * who empties it without a pause.
 */
final class TableFile {
  /** After so many moves during one sync the owner waits for the next attempt. */
  private static final int MOVES_AWAITED_MAX = 4;

  private final Object lock = new Object();
  private final Path directory;
  private final Disk disk;
  private Path current;
  private @Nullable Path synced;
  private boolean closed;
  private boolean mayHaveMissed;
  private volatile boolean dirty = true;

  /** A file that was just made, or just opened. */
  TableFile(Path directory, Path current) {
    this(directory, current, TableFiles::force);
  }

  TableFile(Path directory, Path current, Disk disk) {
    this.directory = directory;
    this.current = current;
    this.disk = disk;
  }

  /**
   * The owner is about to change the table. A sync that is under way may miss that change, so the
   * next one forces the file as well; by then the change is over, for the owner ends its turn in
   * between.
   */
  void markDirty() {
    if (!dirty) {
      dirty = true;
    }
  }

  /** The table lies in another file from now on. */
  void moveTo(Path path, Executor deleter) {
    synchronized (lock) {
      if (synced == null) {
        synced = current;
      } else {
        TableFiles.deleteLater(current, deleter);
      }
      current = path;
      dirty = true;
    }
  }

  /** Whether a replaced file is waiting for a sync of the current one. Any thread. */
  boolean hasReplacedFile() {
    synchronized (lock) {
      return !closed && synced != null;
    }
  }

  /**
   * Makes durable what was written before the call. Does nothing once closed.
   *
   * @throws UncheckedIOException if the disk failed
   * @throws StoreUnavailableException if the file could not be opened; the call may be repeated
   */
  void sync() {
    for (int move = 0; move < MOVES_AWAITED_MAX; move++) {
      if (syncedOnce()) {
        return;
      }
    }
    synchronized (lock) {
      if (!syncedOnce()) {
        throw new IllegalStateException("table file was replaced while locked: " + current);
      }
    }
  }

  private boolean syncedOnce() {
    Path path = pathToSync();
    return path == null || forced(path);
  }

  private @Nullable Path pathToSync() {
    synchronized (lock) {
      if (closed || (!dirty && !mayHaveMissed && synced == null)) {
        return null;
      }
      mayHaveMissed = dirty;
      if (mayHaveMissed) {
        dirty = false;
      }
      return current;
    }
  }

  /** False if the table moved meanwhile, so that what was forced may be the wrong file. */
  private boolean forced(Path path) {
    try {
      disk.force(path);
      disk.force(directory);
    } catch (NoSuchFileException e) {
      return checkMoved(path, e);
    } catch (IOException e) {
      throw syncFailure(path, e);
    }
    // Deleting a large file is slow, and the owner must not wait for the lock meanwhile.
    List<Runnable> deletions = new ArrayList<>();
    boolean deleted = false;
    boolean isCurrent;
    synchronized (lock) {
      if (!closed && current.equals(path) && synced != null) {
        TableFiles.deleteLater(synced, deletions::add);
        synced = null;
        deleted = true;
      }
      isCurrent = closed || current.equals(path);
    }
    if (deleted) {
      deletions.forEach(Runnable::run);
      forceNames();
    }
    return isCurrent;
  }

  /** If the old file came back after the journal was cut, it would be taken for the right one. */
  private void forceNames() {
    try {
      disk.force(directory);
    } catch (IOException e) {
      throw syncFailure(directory, e);
    }
  }

  private RuntimeException syncFailure(Path path, IOException failure) {
    dirty = true;
    return FileErrors.isRetryableOpen(failure, directory)
        ? new StoreUnavailableException("cannot open " + FileErrors.describe(failure))
        : new UncheckedIOException("could not sync " + path, failure);
  }

  private boolean checkMoved(Path path, NoSuchFileException missing) {
    synchronized (lock) {
      if (!closed && current.equals(path)) {
        throw new UncheckedIOException("file is missing: " + path, missing);
      }
      return closed;
    }
  }

  void close() {
    synchronized (lock) {
      closed = true;
    }
  }

  /** Closes, and has all files deleted. */
  void drop(Executor deleter) {
    synchronized (lock) {
      closed = true;
      TableFiles.deleteLater(current, deleter);
      if (synced != null) {
        TableFiles.deleteLater(synced, deleter);
      }
    }
  }

  @Override
  public String toString() {
    return current.toString();
  }

  /** What waits for the disk. */
  @FunctionalInterface
  interface Disk {
    /** Makes what was written to a file durable, or the names in a directory. */
    void force(Path path) throws IOException;
  }
}
