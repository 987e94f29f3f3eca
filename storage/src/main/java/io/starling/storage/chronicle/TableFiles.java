package io.starling.storage.chronicle;

import io.starling.storage.directory.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import net.openhft.chronicle.core.cleaner.CleanerServiceLocator;

/**
 * Names for the files of one table. Each carries a generation, so that a path is never used twice
 * in a process: Chronicle Map would take the new file for the old one.
 *
 * @param directory holds the files of all segments
 * @param segment whose table it is
 * @param kind the last part of the names
 * @param generations the next generation of the directory, shared by all its tables
 * @param heads of files of the directory, shared likewise
 * @param background creates large files, and unmaps and deletes replaced ones
 */
record TableFiles(
    Path directory,
    int segment,
    String kind,
    AtomicLong generations,
    MapHeads heads,
    Executor background) {
  static final String ENTRIES = "entries";
  static final String PARTS = "parts";
  static final String UNFINISHED = ".unfinished";

  private static final int FLUSH_BYTES = 8 << 20;

  /** A path that was not used before. */
  Path next() {
    String name =
        String.format(Locale.ROOT, "%05d-%016x.%s", segment, generations.getAndIncrement(), kind);
    return directory.resolve(name);
  }

  TableFiles ofKind(String other) {
    return new TableFiles(directory, segment, other, generations, heads, background);
  }

  /** Where a file is filled before it gets its name. */
  static Path unfinished(Path path) {
    return path.resolveSibling(path.getFileName() + UNFINISHED);
  }

  static void delete(Path path) {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw new UncheckedIOException("could not delete " + path, e);
    }
  }

  /** Takes its name from a file at once. What a process leaves of it, the next one deletes. */
  static void deleteLater(Path path, Executor deleter) {
    try {
      Path nameless = Files.move(path, unfinished(path), StandardCopyOption.ATOMIC_MOVE);
      deleter.execute(() -> delete(nameless));
    } catch (IOException noRoomForAName) {
      delete(path);
    }
  }

  /**
   * Makes what was written to a file durable, or the names in a directory. When a file was written
   * is not: for hundreds of them that would be as many commits of the file system, for each of
   * which all who write to mapped pages wait.
   */
  static void force(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      DurableFiles.forceNames(path);
      return;
    }
    try (FileChannel channel =
        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      flushInRanges(channel);
      channel.force(/* metaData= */ false);
    }
  }

  /**
   * Writes a large file back a range at a time. One fsync would queue all of it at the device, and
   * the journal, and with it the event loops, would wait behind that.
   */
  private static void flushInRanges(FileChannel channel) throws IOException {
    long length = channel.size();
    for (long at = 0; at + FLUSH_BYTES < length; at += FLUSH_BYTES) {
      MappedByteBuffer range;
      try {
        range = channel.map(FileChannel.MapMode.READ_WRITE, at, FLUSH_BYTES);
      } catch (IOException outOfMappings) {
        return; // The fsync that follows covers the whole file.
      }
      try {
        range.force();
      } catch (UncheckedIOException e) {
        throw new IOException(e.getMessage(), e);
      } finally {
        CleanerServiceLocator.cleanerService().clean(range);
      }
    }
  }
}
