package io.starling.node.cli.importing;

import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbFileReader;
import io.starling.node.rdb.RdbVisitor;
import io.starling.node.remote.FastInput;
import io.starling.node.text.Quantity;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * An RDB file, plain or in gzip. It stays open between passes, so a server may put a newer file in
 * its place.
 */
final class SourceFile implements AutoCloseable {
  /** {@code redis-cli --rdb -} leaves the end mark of the transfer behind the checksum. */
  private static final int END_MARK_BYTES = 40;

  private final Path path;
  private final FileChannel channel;

  private SourceFile(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
  }

  static SourceFile open(Path path) throws IOException {
    if (!Files.exists(path) && !path.toString().equals("-")) {
      throw new IOException(path + ": no such file");
    }
    if (!Files.isRegularFile(path)) {
      throw new IOException(
          path
              + (Files.isDirectory(path)
                  ? " is a directory; give the RDB file in it"
                  : " cannot be read twice; save the data to a file first"));
    }
    if (!Files.isReadable(path)) {
      throw new IOException(path + ": permission denied");
    }
    return new SourceFile(path, FileChannel.open(path));
  }

  /** Reads the whole file, and returns whether it has a checksum. */
  boolean read(RdbVisitor visitor) throws IOException {
    try {
      InputStream raw = Channels.newInputStream(channel.position(0));
      return read(new FastInput(isGzip() ? new GZIPInputStream(raw, 64 << 10) : raw), visitor);
    } catch (ZipException | EOFException e) {
      throw new IOException(path + ": the gzip data is damaged or truncated", e);
    }
  }

  private boolean read(FastInput in, RdbVisitor visitor) throws IOException {
    try {
      boolean checksummed = RdbFileReader.read(in, visitor);
      String rest = new String(in.readNBytes(END_MARK_BYTES + 1), StandardCharsets.ISO_8859_1);
      RdbException.require(
          !rest.startsWith("*"),
          "commands follow the snapshot, as in an append-only file; make an RDB file with BGSAVE");
      RdbException.require(
          rest.matches("(\\p{Alnum}{" + END_MARK_BYTES + "})?"), "there are bytes after the end");
      return checksummed;
    } catch (RdbException e) {
      throw new IOException(
          "%s, byte %d: %s%s"
              .formatted(
                  path,
                  in.position(),
                  e.getMessage(),
                  e.isUnsupported() ? "; the file is from a newer server, or damaged" : ""),
          e);
    }
  }

  private boolean isGzip() throws IOException {
    ByteBuffer magic = ByteBuffer.allocate(Short.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    channel.read(magic, 0);
    return magic.getChar(0) == GZIPInputStream.GZIP_MAGIC;
  }

  /** How far the current pass is. For any thread. */
  String progress() {
    try {
      return Quantity.bytes(channel.position()) + " of " + Quantity.bytes(channel.size());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
