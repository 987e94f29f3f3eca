package io.starling.storage.journal;

import io.starling.storage.chronicle.CreateFailures;
import io.starling.storage.chronicle.DiskSpace;
import io.starling.storage.directory.FileErrors;
import io.starling.storage.segment.StoreFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Makes the files of a journal, and keeps a spare one so that no loop waits for it. Thread-safe.
 */
final class JournalFileSupply {
  private static final int PAGE = 4096;

  private final Path directory;
  private final int fileLength;
  private final DiskSpace space;
  private @Nullable JournalFile spare;

  JournalFileSupply(Path directory, int fileLength, DiskSpace space) {
    this.directory = directory;
    this.fileLength = fileLength;
    this.space = space;
  }

  /**
   * A file with room for so many bytes of frames, at its place in the journal. It is short if the
   * disk is nearly full.
   *
   * @param first whether it is the first of this process, which may take of the reserve: not even
   *     removals go without one
   * @throws StoreFullException if it cannot be made
   */
  synchronized JournalFile begin(int frameBytes, long base, long previousEnd, boolean first) {
    int needed = Math.ceilDiv(JournalFile.HEAD_LENGTH + frameBytes, PAGE) * PAGE;
    boolean fits = spare != null || space.hasRoomFor(fileLength);
    int length = Math.max(fits ? fileLength : JournalSettings.shortLength(fileLength), needed);
    JournalFile taken = length == fileLength ? spare : null;
    JournalFile next = null;
    try {
      next = taken != null ? taken : make(length, first);
      next.begin(base, previousEnd);
      spare = null;
      return next;
    } catch (IOException e) {
      if (next != null && taken == null) {
        next.delete();
      }
      throw CreateFailures.report(directory, e);
    }
  }

  private JournalFile make(int length, boolean first) throws IOException {
    if (!space.hasRoomFor(length) && (!first || FileErrors.usableBytes(directory) < length)) {
      throw new StoreFullException(
          "not enough disk space for a journal file of " + length + " bytes");
    }
    JournalFile kept = spare;
    if (kept != null) {
      kept.delete();
      spare = null;
    }
    return JournalFile.makeSpare(directory, length);
  }

  /** Makes a spare file if there is none, and holds up nobody meanwhile. One thread at a time. */
  void prepare() {
    if (hasSpare() || !space.hasRoomFor(fileLength)) {
      return;
    }
    JournalFile made;
    try {
      made = JournalFile.makeSpareAhead(directory, fileLength);
    } catch (IOException e) {
      return; // Whoever needs it tries again, and is told.
    }
    if (!keep(made)) {
      made.delete();
    }
  }

  private synchronized boolean hasSpare() {
    return spare != null;
  }

  private synchronized boolean keep(JournalFile file) {
    boolean wanted = spare == null;
    if (wanted) {
      spare = file;
    }
    return wanted;
  }

  /** Takes a file that the journal no longer needs. */
  void release(JournalFile file) {
    if (!recycle(file)) {
      file.delete();
    }
  }

  private synchronized boolean recycle(JournalFile file) {
    if (spare != null || file.length() != fileLength || !file.reopen()) {
      return false;
    }
    try {
      file.recycle();
    } catch (IOException e) {
      throw new UncheckedIOException("could not rename " + file, e);
    }
    return keep(file);
  }

  synchronized void close() {
    if (spare != null) {
      spare.close();
    }
  }
}
