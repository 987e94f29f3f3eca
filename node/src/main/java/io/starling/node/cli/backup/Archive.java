package io.starling.node.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.cli.CommandFailedException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.Arrays;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4FrameInputStream;
import net.jpountz.xxhash.XXHashFactory;

/**
 * An archive that is being read. It stays open, so a new backup under its name cannot take the
 * place of the verified one.
 */
final class Archive implements Closeable {
  private static final int BUFFER_BYTES = 64 << 10;

  private final String name;
  private final FileChannel channel;
  private final long size;

  private Archive(String name, FileChannel channel) throws IOException {
    this.name = name;
    this.channel = channel;
    this.size = channel.size();
  }

  static Archive open(Path path) throws CommandFailedException {
    try {
      if (!Files.readAttributes(path, BasicFileAttributes.class).isRegularFile()) {
        throw new CommandFailedException(path + " is not a regular file");
      }
      return new Archive(path.toString(), FileChannel.open(path));
    } catch (IOException e) {
      throw new CommandFailedException("cannot read " + path + ": " + Report.reason(e));
    }
  }

  /** A file, or standard input for {@code -}. */
  static Archive open(Path path, StandardStreams streams) throws CommandFailedException {
    if (!StandardStreams.isMeantBy(path)) {
      return open(path);
    }
    if (StandardStreams.isTerminal(0)) {
      throw new CommandFailedException(
          "standard input is a terminal: pipe a backup into this command");
    }
    String directory = System.getenv().getOrDefault("TMPDIR", "");
    Path scratch = Path.of(directory.isEmpty() ? System.getProperty("java.io.tmpdir") : directory);
    try {
      return new Archive("standard input", spool(streams.in(), scratch));
    } catch (IOException e) {
      throw new CommandFailedException(
          "cannot copy standard input to %s: %s. Set TMPDIR to a directory with room for the backup"
              .formatted(scratch, Report.reason(e)));
    }
  }

  /**
   * A stream is verified before it is used, so it is kept in a private file without a name. Reading
   * ends early if it is no backup.
   */
  private static FileChannel spool(InputStream in, Path directory) throws IOException {
    FileChannel channel =
        FileChannel.open(
            Files.createTempFile(directory, "starling-restore-", ""),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    try {
      OutputStream out = Channels.newOutputStream(channel);
      byte[] header = in.readNBytes(ArchiveFormat.HEADER_BYTES);
      out.write(header);
      if (ArchiveFormat.matchesSignature(header)) {
        in.transferTo(out);
      }
      return channel;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  long size() {
    return size;
  }

  /**
   * Checks the hash before anything is decompressed, then decodes all values and compares with the
   * manifest.
   */
  Inventory verify(PrintWriter progress) throws CommandFailedException {
    try {
      checkHeader();
      Manifest stated =
          ArchiveFormat.manifest(last(ArchiveFormat.TRAILER_BYTES))
              .orElseThrow(
                  () -> refusal("is truncated or damaged: it does not end with a manifest"));
      checkHash(new Progress(progress, "Checking the checksum", "bytes"));
      Inventory found = Inventory.take(rdb(), new Progress(progress, "Verifying", "keys"));
      if (!found.manifest().equals(stated)) {
        throw refusal("is damaged: its content does not match its manifest");
      }
      return found;
    } catch (IOException e) {
      throw refusal("cannot be read: " + Report.reason(e));
    }
  }

  /** The RDB file from its start. The stream needs no closing. */
  InputStream rdb() throws IOException {
    return new LZ4FrameInputStream(
        range(ArchiveFormat.HEADER_BYTES, size - ArchiveFormat.TRAILER_BYTES),
        LZ4Factory.safeInstance().safeDecompressor(),
        XXHashFactory.safeInstance().hash32());
  }

  private void checkHeader() throws IOException, CommandFailedException {
    byte[] header = range(0, ArchiveFormat.HEADER_BYTES).readAllBytes();
    String text = new String(header, ISO_8859_1);
    if (text.startsWith("REDIS") || text.startsWith("VALKEY")) {
      throw refusal("is an RDB file, not a backup: load it with `starling import`");
    }
    if (!ArchiveFormat.matchesSignature(header)) {
      throw refusal(
          "is not a Starling backup, or its start is damaged. If it was compressed or encrypted afterwards, undo that first");
    }
    if (size < ArchiveFormat.HEADER_BYTES + ArchiveFormat.TRAILER_BYTES) {
      throw refusal(size == 0 ? "is empty" : "is truncated");
    }
    long version = ArchiveFormat.version(header);
    if (version != ArchiveFormat.VERSION) {
      throw refusal(
          "is from a later release, or damaged: it has backup format %d, and this release reads format %d"
              .formatted(version, ArchiveFormat.VERSION));
    }
  }

  private void checkHash(Progress progress) throws IOException, CommandFailedException {
    MessageDigest hash = ArchiveFormat.newHash();
    InputStream in = range(0, size - ArchiveFormat.HASH_BYTES);
    byte[] buffer = new byte[BUFFER_BYTES];
    long done = 0;
    for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
      hash.update(buffer, 0, count);
      done += count;
      progress.update(done, size);
    }
    if (!Arrays.equals(hash.digest(), last(ArchiveFormat.HASH_BYTES))) {
      throw refusal("is damaged: its SHA-256 checksum does not match");
    }
  }

  private byte[] last(int bytes) throws IOException {
    return range(size - bytes, size).readAllBytes();
  }

  private InputStream range(long start, long end) {
    return new BlockInput() {
      private long position = start;

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        if (position == end && length > 0) {
          return -1;
        }
        int count =
            channel.read(
                ByteBuffer.wrap(into, offset, (int) Math.min(length, end - position)), position);
        position += Math.max(0, count);
        return count;
      }
    };
  }

  private CommandFailedException refusal(String problem) {
    return new CommandFailedException(name + " " + problem);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
