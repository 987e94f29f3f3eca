package io.starling.storage.directory;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import net.openhft.chronicle.hash.impl.util.jna.PosixFallocate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves the disk blocks of a file before it is mapped. On a full disk, a write to a mapped hole
 * raises SIGBUS instead of an error. Thread-safe.
 */
public final class Preallocation {
  private static final Logger LOG = LoggerFactory.getLogger(Preallocation.class);
  private static final int ZEROS_BYTES = 256 << 10;
  private static final int FOLIO_BYTES = 32 << 10;
  private static final ByteBuffer FOLIO = ByteBuffer.allocateDirect(FOLIO_BYTES);
  private static final AtomicBoolean FALLBACK_LOGGED = new AtomicBoolean();

  private Preallocation() {}

  /**
   * Extends a file with zeros to {@code length} bytes: with fallocate(2), or else by writing them.
   *
   * @param file open for writing at {@code path}, and shorter than {@code length}
   */
  public static void extend(Path path, RandomAccessFile file, long length) throws IOException {
    long from = file.length();
    if (tryFallocate(file, length)) {
      return;
    }
    // A failed fallocate may keep the blocks that it got.
    file.setLength(from);
    if (FileErrors.usableBytes(path) < length - from) {
      throw new FileSystemException(path.toString(), null, FileErrors.NO_SPACE);
    }
    writeZeros(file.getChannel(), from, length);
    if (!FALLBACK_LOGGED.getAndSet(true)) {
      LOG.info("fallocate is not available for {}; reserving disk space by writing zeros", path);
    }
  }

  /**
   * Puts a range of a new file, which holds only zeros, into the page cache. Otherwise the thread
   * that fills the mapping waits for read-ahead, whose folios grow to megabytes: on ext4 each write
   * fault then walks all blocks of its folio, and writeback writes all of them. A write makes
   * folios no larger than itself.
   */
  public static void cacheZeros(FileChannel file, long from, long to) throws IOException {
    for (long at = from; at < to; ) {
      at += file.write(FOLIO.slice(0, (int) Math.min(FOLIO_BYTES - at % FOLIO_BYTES, to - at)), at);
    }
  }

  private static boolean tryFallocate(RandomAccessFile file, long length) {
    try {
      PosixFallocate.fallocate(file.getFD(), 0, length);
      // Without its native library the call reports success and does nothing.
      return file.length() == length;
    } catch (IOException | RuntimeException | LinkageError failed) {
      // There is no errno. If the disk is at fault, writing zeros reports the cause.
      return false;
    }
  }

  private static void writeZeros(FileChannel file, long from, long to) throws IOException {
    ByteBuffer zeros = ByteBuffer.allocate(ZEROS_BYTES);
    for (long at = from; at < to; ) {
      at += file.write(zeros.clear().limit((int) Math.min(ZEROS_BYTES, to - at)), at);
    }
  }
}
