package io.starling.storage.journal;

import io.starling.storage.directory.Preallocation;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * One file of a journal. Its head says at which position it begins and at which one the file before
 * it ended, so that a file that was left torn is told from one that was damaged later.
 *
 * <p>The disk space is taken when the file is made, so that a write which was applied cannot be
 * refused.
 */
final class JournalFile {
  static final int HEAD_LENGTH = 32;

  /** Holds an offset up to which the file is known to be synced; older releases leave it 0. */
  private static final int SYNCED_END = 28;

  private static final long MAGIC = 0x3130_4c41_4e52_554aL; // "JURNAL01", read little-endian
  private static final String SUFFIX = ".journal";
  private static final String SPARE = "spare";

  /** A spare file that is made while another may be made as well. */
  private static final String SPARE_AHEAD = "spare.ahead";

  /** Of a sector that is damaged so much is lost at most. */
  private static final int STRETCH = 64 << 10;

  /** The JDK copies what is written from the heap into a buffer of that size, which it keeps. */
  private static final int WRITE_BYTES_MAX = 256 << 10;

  private final int length;
  private RandomAccessFile file;
  private Path path;
  private long base;
  private int end;
  private int writers;

  private JournalFile(Path path, RandomAccessFile file, int length) {
    this.path = path;
    this.file = file;
    this.length = length;
  }

  /** Makes a file without a place in the journal, with all its disk space. */
  static JournalFile makeSpare(Path directory, int length) throws IOException {
    return make(directory.resolve(SPARE), length);
  }

  /** The same, under a name of its own: another thread may make a spare file meanwhile. */
  static JournalFile makeSpareAhead(Path directory, int length) throws IOException {
    return make(directory.resolve(SPARE_AHEAD), length);
  }

  private static JournalFile make(Path path, int length) throws IOException {
    Files.deleteIfExists(path);
    RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
    try {
      Preallocation.extend(path, file, length);
      return new JournalFile(path, file, length);
    } catch (IOException | RuntimeException e) {
      file.close();
      Files.deleteIfExists(path);
      throw e instanceof IOException io ? io : new IOException(e);
    }
  }

  /** Opens a file that was written by an earlier process. */
  static JournalFile open(Path path) throws IOException {
    RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
    JournalFile opened = new JournalFile(path, file, Math.toIntExact(file.length()));
    String name = path.getFileName().toString();
    opened.base = Long.parseUnsignedLong(name.substring(0, name.length() - SUFFIX.length()), 16);
    opened.end = opened.length;
    return opened;
  }

  static boolean isName(String name) {
    return name.matches("[0-9a-f]{16}\\.journal");
  }

  static boolean isSpareName(String name) {
    return name.equals(SPARE) || name.equals(SPARE_AHEAD);
  }

  /** Gives a spare file its place in the journal. */
  void begin(long base, long previousEnd) throws IOException {
    ByteBuffer head = ByteBuffer.allocate(HEAD_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    head.putLong(0, MAGIC).putLong(8, base).putLong(16, previousEnd);
    head.putInt(24, headChecksum(head)).putInt(SYNCED_END, HEAD_LENGTH);
    write(0, head.array(), HEAD_LENGTH);
    end = HEAD_LENGTH;
    Path named = path.resolveSibling(String.format("%016x%s", base, SUFFIX));
    Files.move(path, named, StandardCopyOption.ATOMIC_MOVE);
    this.path = named;
    this.base = base;
  }

  /** Takes bytes at the end for a thread that will write them, and returns their offset. */
  int beginWrite(int count) {
    writers++;
    end += count;
    return end - count;
  }

  void endWrite() {
    writers--;
  }

  /** Whether a thread may still write to it, so that it must be neither closed nor used again. */
  boolean hasWriters() {
    return writers > 0;
  }

  /** Writes the first bytes of an array; any thread. */
  void write(int offset, byte[] bytes, int count) throws IOException {
    for (int done = 0; done < count; ) {
      done +=
          file.getChannel()
              .write(
                  ByteBuffer.wrap(bytes, done, Math.min(count - done, WRITE_BYTES_MAX)),
                  offset + done);
    }
  }

  /** Opens the file again if it was closed; false if that fails. */
  boolean reopen() {
    try {
      if (!file.getChannel().isOpen()) {
        file = new RandomAccessFile(path.toFile(), "rw");
      }
      return file.length() == length;
    } catch (IOException noDescriptor) {
      return false;
    }
  }

  /** Makes a file that is no longer needed a spare one. */
  void recycle() throws IOException {

    Path spare = path.resolveSibling(SPARE);
    Files.move(path, spare, StandardCopyOption.ATOMIC_MOVE);
    path = spare;
  }

  /**
   * What is in a file.
   *
   * @param isWhole whether the disk has read all of it; where it has not there are zeros
   */
  record Content(ByteBuffer bytes, boolean isWhole) {}

  /**
   * The beginning of the file. Read, not mapped: of a sector that is damaged a mapped page would
   * end the process.
   *
   * @param into is filled from its start, or as far as the file goes
   */
  Content read(byte[] into) {
    ByteBuffer bytes =
        ByteBuffer.wrap(into)
            .slice(0, Math.min(length, into.length))
            .order(ByteOrder.LITTLE_ENDIAN);
    boolean isWhole = true;
    for (int from = 0; from < bytes.capacity(); from += STRETCH) {
      bytes.limit(Math.min(bytes.capacity(), from + STRETCH)).position(from);
      isWhole &= readFully(bytes);
      Arrays.fill(into, bytes.position(), bytes.limit(), (byte) 0);
    }
    return new Content(bytes.clear(), isWhole);
  }

  private boolean readFully(ByteBuffer stretch) {
    try {
      int read = 0;
      while (stretch.hasRemaining() && read >= 0) {
        read = file.getChannel().read(stretch, stretch.position());
      }
      return true;
    } catch (IOException damagedSector) {
      return false;
    }
  }

  static boolean hasHead(ByteBuffer buffer, long base) {
    return buffer.capacity() >= HEAD_LENGTH
        && buffer.getLong(0) == MAGIC
        && buffer.getLong(8) == base
        && buffer.getInt(24) == headChecksum(buffer);
  }

  /** The offset up to which a head says that its file was synced; 0 if it does not say. */
  static int syncedEnd(ByteBuffer head) {
    return head.getInt(SYNCED_END);
  }

  static long previousEnd(ByteBuffer buffer) {
    return buffer.getLong(16);
  }

  private static int headChecksum(ByteBuffer buffer) {
    CRC32C crc = new CRC32C();
    crc.update(buffer.slice(0, 24));
    return (int) crc.getValue();
  }

  /** Notes a completed sync in the head, which reaches the disk with the next one. */
  void noteSynced(long position) throws IOException {
    ByteBuffer note = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    file.getChannel().write(note.putInt(0, (int) (position - base)), SYNCED_END);
  }

  /** The position up to which this file's head says that the journal was synced; 0 if none. */
  long syncedPosition() {
    ByteBuffer head = read(new byte[HEAD_LENGTH]).bytes();
    int offset = hasHead(head, base) ? head.getInt(SYNCED_END) : HEAD_LENGTH;
    return offset == HEAD_LENGTH ? 0 : base + (offset == 0 ? length : offset);
  }

  /** Durably removes everything from a position on. The file must be opened anew. */
  void truncate(long position) throws IOException {
    file.setLength(position - base);
    file.getChannel().force(true);
  }

  void force() throws IOException {
    file.getChannel().force(false);
  }

  /** Closes and deletes the file. */
  void delete() {
    close();
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw new UncheckedIOException("could not delete " + path, e);
    }
  }

  void close() {

    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException("could not close " + path, e);
    }
  }

  /** Position of the first byte. */
  long base() {
    return base;
  }

  int length() {
    return length;
  }

  /** Offset at which the next record goes. */
  int end() {
    return end;
  }

  void setEnd(int end) {
    this.end = end;
  }

  long endPosition() {
    return base + end;
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
