package io.starling.node.client.export;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.acl.AccessControl;
import io.starling.node.history.SavedHistory;
import io.starling.node.rdb.RdbFileWriter;
import io.starling.node.script.FunctionLibrary;
import io.starling.node.script.Scripting;
import io.starling.node.snapshot.ClusterSnapshot;
import io.starling.node.snapshot.Snapshots;
import io.starling.node.transaction.TransactionRunner;
import io.starling.storage.id.KnownLayout;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Writes the answer to SYNC: an RDB file between two copies of a random mark. The second says that
 * the file is whole.
 *
 * @param history gives the items of {@link SavedHistory} to a receiver
 */
public record RdbExport(
    Snapshots snapshots,
    KnownLayout layouts,
    TransactionRunner transactions,
    Scripting scripting,
    AccessControl access,
    Consumer<BiConsumer<String, byte[]>> history) {
  private static final int MARK_RANDOM_BYTES = 20;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Blocks. Writes nothing but empty lines unless the snapshot could be taken. */
  void write(SyncOptions options, OutputStream client) throws IOException {
    byte[] random = new byte[MARK_RANDOM_BYTES];
    RANDOM.nextBytes(random);
    String mark = HexFormat.of().formatHex(random);
    OutputStream out = new BufferedOutputStream(client, ClientOutput.PIECE_BYTES);
    try {
      RdbFileWriter file = writeData(options, mark, out);
      if (options.catalog()) {
        // Collecting takes calls to other nodes, for which no snapshot is kept open.
        out.flush();
        history.accept((subject, item) -> file.aux(SavedHistory.FIELD_PREFIX + subject, item));
      }
      file.finish();
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    }
    out.write(mark.getBytes(ISO_8859_1));
    out.flush();
  }

  private RdbFileWriter writeData(SyncOptions options, String mark, OutputStream out)
      throws IOException {
    try (ClusterSnapshot snapshot =
        options.keys()
            ? snapshots.take(RANDOM.nextLong(), transactions, () -> keepAlive(out))
            : null) {
      out.write(("$EOF:" + mark + "\r\n").getBytes(ISO_8859_1));
      RdbFileWriter file = new RdbFileWriter(out, snapshot != null && snapshot.hasExpiringFields());
      if (snapshot != null) {
        describe(snapshot, file);
      }
      writeCatalog(options, file);
      out.flush();
      if (snapshot != null) {
        snapshot.writeTo(file.records());
      }
      return file;
    }
  }

  /** As Redis does before a snapshot, so that the client does not time out. */
  private static void keepAlive(OutputStream out) {
    try {
      out.write('\n');
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void describe(ClusterSnapshot snapshot, RdbFileWriter file) {
    file.aux("ctime", TimeUnit.MILLISECONDS.toSeconds(snapshot.instantMillis()));
    file.aux("starling-instant", snapshot.instantMillis());
    file.aux("starling-keys", snapshot.keyCount());
    file.aux("starling-segments", snapshot.segmentCount());
    if (layouts.get().version() > 0) {
      file.aux("starling-layout", layouts.get().toText().getBytes(ISO_8859_1));
    }
  }

  private void writeCatalog(SyncOptions options, RdbFileWriter file) {
    List<FunctionLibrary> libraries = scripting.functions().libraries();
    if (options.catalog()) {
      List<byte[]> scripts = scripting.scripts().sharedSources();
      access.users().lines().forEach(line -> file.aux("starling-user", line.getBytes(ISO_8859_1)));
      scripts.forEach(source -> file.aux("starling-script", source));
    }
    if (options.functions()) {
      libraries.forEach(library -> file.function(library.source()));
    }
  }
}
