package io.starling.node.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.cli.CommandFailedException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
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

  private final Path path;
  private final FileChannel channel;
  private final long size;

  private Archive(Path path, FileChannel channel) throws IOException {
    this.path = path;
    this.channel = channel;
    this.size = channel.size();
  }

  static Archive open(Path path) throws CommandFailedException {
    try {
      if (!Files.readAttributes(path, BasicFileAttributes.class).isRegularFile()) {
        throw new CommandFailedException(path + " is not a regular file");
      }
      return new Archive(path, FileChannel.open(path));
    } catch (IOException e) {
      throw new CommandFailedException("cannot read " + path + ": " + Report.reason(e));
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
    return new CommandFailedException(path + " " + problem);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
