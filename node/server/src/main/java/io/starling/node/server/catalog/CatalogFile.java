package io.starling.node.server.catalog;

import io.starling.node.catalog.sync.CatalogMessage;
import io.starling.node.catalog.sync.CatalogState;
import io.starling.node.catalog.sync.VersionVector;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.wire.CatalogCodec;
import io.starling.storage.directory.DurableFiles;
import io.starling.storage.directory.FileErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The catalog on disk: a CRC-32C of the rest, the writer id, and the state. It is replaced
 * atomically. A large one is a {@link CatalogLog}, which is replaced once it has doubled.
 */
final class CatalogFile {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogFile.class);
  private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES;

  private static final int LOG_BYTES_MIN = 64 << 10;

  record Content(long writer, CatalogState state) {}

  private final Path directory;
  private final Path path;
  private final BooleanSupplier mayUseLog;
  private boolean failing;

  /** The state in a log that this process has written; null if the next write replaces the file. */
  private @Nullable CatalogState logged;

  private long logBytesLeft;

  CatalogFile(Path directory, BooleanSupplier mayUseLog) {
    this.mayUseLog = mayUseLog;
    this.directory = directory;
    this.path = directory.resolve("catalog");
  }

  /** Returns null if there is no file. */
  @Nullable Content read() throws IOException {
    if (Files.notExists(path)) {
      return null;
    }
    byte[] bytes = Files.readAllBytes(path);
    ByteBuffer header = ByteBuffer.wrap(bytes);
    if (bytes.length >= HEADER_BYTES
        && header.getInt() == checksum(bytes)
        && CatalogCodec.decode(Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length))
            instanceof CatalogMessage.Delta delta) {
      return new Content(header.getLong(), CatalogState.EMPTY.merge(delta));
    }
    CatalogLog.Replayed log = CatalogLog.replay(bytes);
    if (log != null) {
      // A damaged last record looks the same, and the old id would vouch for its writes.
      return new Content(log.torn() ? new SecureRandom().nextLong() : log.writer(), log.state());
    }
    throw new IOException(
        path
            + " is damaged. Remove it to fetch ACL users, functions and scripts from another node; a single node then starts without them");
  }

  /** Returns OK, or the error for the client whose change this is. */
  Reply write(Content content) {
    CatalogState before = logged;
    logged = null;
    try {
      if (before == null || logBytesLeft <= 0) {
        replace(content);
      } else {
        append(before, content);
      }
      failing = false;
      return Reply.OK;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn("Could not write {}: {}", path, FileErrors.describe(e));
      }
      failing = true;
      // Another failure may have come after the rename.
      return FileErrors.isDiskFull(e, directory)
          ? Reply.failure(ErrorCode.DISKFULL, "not enough disk space to store the change")
          : Reply.failure(ErrorCode.UNKNOWN, "could not store the change; see the node's log");
    }
  }

  private void replace(Content content) throws IOException {
    byte[] state = CatalogCodec.encode(content.state().since(VersionVector.EMPTY));
    if (state.length >= LOG_BYTES_MIN && mayUseLog.getAsBoolean()) {
      DurableFiles.write(
          path, CatalogLog.record(content.writer(), CatalogState.EMPTY, content.state()));
      logged = content.state();
      logBytesLeft = state.length;
    } else {
      ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + state.length);
      bytes.putInt(0).putLong(content.writer()).put(state).putInt(0, checksum(bytes.array()));
      DurableFiles.write(path, bytes.flip());
    }
  }

  private void append(CatalogState before, Content content) throws IOException {
    ByteBuffer record = CatalogLog.record(content.writer(), before, content.state());
    logBytesLeft -= record.remaining();
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.APPEND)) {
      while (record.hasRemaining()) {
        file.write(record);
      }
      file.force(/* metaData= */ true);
    }
    logged = content.state();
  }

  private static int checksum(byte[] file) {
    CRC32C crc = new CRC32C();
    crc.update(file, Integer.BYTES, file.length - Integer.BYTES);
    return (int) crc.getValue();
  }
}
