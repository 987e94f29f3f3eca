package io.starling.storage.directory;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that only occupies disk space. Other programs can fill the node's reserve, but not this:
 * it is given up piece by piece for what a start and deletes need. Thread-safe.
 */
public final class Ballast {
  private static final Logger LOG = LoggerFactory.getLogger(Ballast.class);

  /** Left free beside each request, for metadata and small files. */
  private static final long SLACK_BYTES = 2 << 20;

  private final Path directory;
  private final Path path;
  private final long fullBytes;

  public Ballast(Path directory, long fullBytes) {
    this.directory = directory;
    this.path = directory.resolve("ballast");
    this.fullBytes = fullBytes;
  }

  /** Frees what is missing for a file of this size; false if it has too little, and keeps it. */
  public boolean makeRoomFor(long bytes) {
    long missing = bytes + SLACK_BYTES - FileErrors.usableBytes(directory);
    return missing <= 0 || release(missing);
  }

  private synchronized boolean release(long bytes) {
    long length = path.toFile().length();
    if (length < bytes) {
      return false;
    }
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(length - bytes);
      return true;
    } catch (IOException e) {
      LOG.warn("Could not shorten {}: {}", path, FileErrors.describe(e));
      return false;
    }
  }

  /**
   * Takes its space again, if so much stays free. Blocks; never on a loop. It is not synchronized,
   * so that no loop waits for it: it acts only when there is no need to release.
   */
  public void refill(long keptFreeBytes) {
    long missing = fullBytes - path.toFile().length();
    if (missing > 0 && FileErrors.usableBytes(directory) - missing >= keptFreeBytes) {
      try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
        Preallocation.extend(path, file, fullBytes);
      } catch (IOException e) {
        LOG.debug("Could not extend {}", path, e);
      }
    }
  }
}
