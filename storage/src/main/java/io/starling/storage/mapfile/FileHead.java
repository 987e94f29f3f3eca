package io.starling.storage.mapfile;

import io.starling.storage.directory.FileErrors;
import io.starling.storage.directory.Preallocation;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * The first page of a map's file. It says how the rest is laid out and never changes, so it gets a
 * checksum, and a copy behind the end: without it a file is worth nothing.
 *
 * <pre>
 * offset     0  what Chronicle Map wrote
 *         4080  length of the file without the copy, 8 bytes
 *         4088  magic, 4 bytes
 *         4092  CRC32C of all before
 * </pre>
 */
public final class FileHead {
  /** In bytes. */
  public static final int LENGTH = 4096;

  private static final int FILE_LENGTH = LENGTH - 16;
  private static final int MAGIC = LENGTH - 8;
  private static final int CHECKSUM = LENGTH - 4;
  private static final int MAGIC_VALUE = 0x4441_4548; // "HEAD", read little-endian

  private FileHead() {}

  /** Adds the file length and the checksum to the first page of a map. */
  static void seal(ByteBuffer page, long length) {
    if ((page.getLong(FILE_LENGTH) | page.getLong(MAGIC)) != 0) {
      throw new IllegalStateException("the map's first page has no space for a checksum");
    }
    page.putLong(FILE_LENGTH, length).putInt(MAGIC, MAGIC_VALUE);
    page.putInt(CHECKSUM, checksum(page));
  }

  /**
   * Creates the file of an empty map with this head, and reserves its disk space.
   *
   * @param cached whether to put the file into the page cache
   * @throws IOException if there is a file, or no room on the disk
   */
  public static void lay(Path path, byte[] head, boolean cached) throws IOException {
    Files.createFile(path);
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      ByteBuffer page = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
      long length = page.getLong(FILE_LENGTH);
      Preallocation.extend(path, file, length + LENGTH);
      if (cached) {
        Preallocation.cacheZeros(file.getChannel(), 0, length);
      }
      write(page, file.getChannel(), length);
      write(page, file.getChannel(), 0);
    }
  }

  /**
   * Makes sure of the head and of the length of a file before anyone else looks at it: a head that
   * is damaged is taken from its copy, a file that was cut gets zeros for what is missing.
   *
   * @param beforePadding runs first if content was cut off, not just the copy of the head
   * @return whether head and length were as they were made
   * @throws DamagedFileException if head and copy are damaged, or the disk cannot read them
   * @throws IOException if the file cannot be opened or written
   */
  public static boolean check(Path path, Runnable beforePadding) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      FileChannel channel = file.getChannel();
      long found = file.length();
      ByteBuffer head = page(channel, 0);
      boolean sound = isSound(head);
      if (!sound) {
        head = page(channel, Math.max(0, found - LENGTH));
        if (!isSound(head)) {
          throw new DamagedFileException("the header of " + path + " is damaged", null);
        }
        write(head, channel, 0);
      }
      long length = head.getLong(FILE_LENGTH);
      if (found < length) {
        beforePadding.run();
      }
      if (found < length + LENGTH) {
        Preallocation.extend(path, file, length + LENGTH);
      }
      if (found != length + LENGTH) {
        file.setLength(length + LENGTH);
      }
      if (!page(channel, length).equals(head)) {
        write(head, channel, length);
      }
      return sound && found == length + LENGTH;
    }
  }

  /**
   * Whether a file was never sealed, as far as the disk knows: it was never synced since. Of the
   * rest of its head something may be there, for Chronicle Map syncs what it writes first.
   *
   * @throws IOException if the file cannot be read
   */
  public static boolean isBlank(Path path) throws IOException {
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
      ByteBuffer seal = page(file, 0).slice(FILE_LENGTH, LENGTH - FILE_LENGTH);
      ByteBuffer copy = page(file, Math.max(0, file.size() - LENGTH));
      return seal.equals(ByteBuffer.allocate(LENGTH - FILE_LENGTH)) && !isSound(copy);
    }
  }

  private static boolean isSound(ByteBuffer page) {
    return page.getInt(MAGIC) == MAGIC_VALUE && page.getInt(CHECKSUM) == checksum(page);
  }

  private static int checksum(ByteBuffer page) {
    CRC32C crc = new CRC32C();
    crc.update(page.slice(0, CHECKSUM));
    return (int) crc.getValue();
  }

  /** The page at a position; zeros where the file has ended. */
  private static ByteBuffer page(FileChannel file, long position) throws IOException {
    ByteBuffer page = ByteBuffer.allocate(LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    int read = 0;
    while (page.hasRemaining() && read >= 0) {
      try {
        read = file.read(page, position + page.position());
      } catch (IOException badSector) {
        throw new DamagedFileException(FileErrors.describe(badSector), badSector);
      }
    }
    return page.clear();
  }

  private static void write(ByteBuffer page, FileChannel file, long position) throws IOException {
    page.clear();
    while (page.hasRemaining()) {
      file.write(page, position + page.position());
    }
    page.clear();
  }
}
