package io.starling.node.importing.source;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.rdb.DumpPayload;
import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbFileWriter;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.RdbRecordWriter;
import io.starling.node.remote.ErrorReplyException;
import io.starling.node.remote.RespClient;
import io.starling.node.script.FunctionDump;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a source with SCAN and DUMP into an RDB file. Each key is of an instant of its own, and may
 * be there twice.
 */
public final class ScanCopy {
  public static final String CAVEAT =
      "Warning: --scan takes no snapshot. Each key is copied as it is when it is read: later writes and deletions are missed, and a key that is created or renamed meanwhile may be missing. Stop the source's writers for an exact copy.";

  /** The source holds so many values in its output buffer at once. */
  private static final int PIPELINED_KEYS = 50;

  private static final long NO_DEADLINE = -1;

  private record Output(RdbFileWriter file, RdbRecordWriter records, boolean ofValkey) {}

  private final OutputStream target;
  private final Consumer<String> warnings;
  private final AtomicLong keys = new AtomicLong();
  private final Set<Key> libraries = new LinkedHashSet<>();

  /** Its header depends on the first value. */
  private @Nullable Output output;

  public ScanCopy(OutputStream target, Consumer<String> warnings) {
    this.target = target;
    this.warnings = warnings;
  }

  /** For any thread. */
  public long keys() {
    return keys.get();
  }

  public void run(Topology source) throws IOException {
    try {
      for (int shard = 0; shard < source.shardCount(); shard++) {
        try (RespClient client = source.connect(shard)) {
          copyShard(client);
        }
      }
      source.requireUnchanged();
      RdbFileWriter file = output(/* ofValkey= */ false).file();
      libraries.forEach(library -> file.function(library.bytes()));
      file.finish();
    } catch (UncheckedIOException e) {
      throw new IOException("cannot write to --spool-dir: " + e.getMessage(), e);
    }
  }

  private void copyShard(RespClient client) throws IOException {
    ServerInfo info = ServerInfo.ask(client, "default");
    boolean beforeSeven = info.field("redis_version").matches("[0-6]\\..*");
    if (!beforeSeven) {
      readLibraries(client);
    }
    for (int database : info.databases()) {
      if (database != 0) {
        client.call("SELECT", Integer.toString(database));
      }
      String cursor = "0";
      do {
        List<Reply> step = RespClient.items(client.call("SCAN", cursor, "COUNT", "1000"));
        if (step.size() != 2) {
          throw new IOException("the source's reply to SCAN is malformed");
        }
        cursor = RespClient.text(step.getFirst());
        List<byte[]> names =
            RespClient.items(step.getLast()).stream().map(ScanCopy::bytes).toList();
        for (int from = 0; from < names.size(); from += PIPELINED_KEYS) {
          copyKeys(
              client,
              database,
              names.subList(from, Math.min(names.size(), from + PIPELINED_KEYS)),
              beforeSeven);
        }
      } while (!cursor.equals("0"));
    }
  }

  private void readLibraries(RespClient client) throws IOException {
    try {
      FunctionDump.read(bytes(client.call("FUNCTION", "DUMP")))
          .forEach(code -> libraries.add(Key.of(code)));
    } catch (ErrorReplyException | RefusedException refused) {
      warnings.accept("Warning: function libraries are not imported: " + refused.getMessage());
    }
  }

  /**
   * @param relative whether the source tells only the time that a key has left
   */
  private void copyKeys(RespClient client, int database, List<byte[]> names, boolean relative)
      throws IOException {
    long baseMillis = relative ? System.currentTimeMillis() : 0;
    for (byte[] name : names) {
      client.send(List.of("DUMP".getBytes(US_ASCII), name));
      client.send(List.of((relative ? "PTTL" : "PEXPIRETIME").getBytes(US_ASCII), name));
    }
    client.flush();
    for (byte[] name : names) {
      RdbKey key = new RdbKey(database, name, EntryHeader.NEVER);
      Reply value = read(client, key);
      // Otherwise the key was deleted after the scan had found it.
      if (read(client, key) instanceof Reply.Number(long time)
          && time >= NO_DEADLINE
          && value instanceof Reply.Bulk(byte[] payload)) {
        Output to = output(DumpPayload.isOfValkey(payload));
        try {
          to.records()
              .copy(
                  database,
                  name,
                  time == NO_DEADLINE ? EntryHeader.NEVER : baseMillis + time,
                  payload,
                  to.ofValkey());
        } catch (RdbException refused) {
          throw new IOException(key + ": " + refused.getMessage(), refused);
        }
        keys.incrementAndGet();
      }
    }
  }

  private static Reply read(RespClient client, RdbKey key) throws IOException {
    Reply reply;
    try {
      reply = client.read();
    } catch (OutOfMemoryError tooLarge) {
      throw new IOException(
          key + " does not fit the importer's heap; raise -Xmx in STARLING_JAVA_OPTS", tooLarge);
    }
    if (reply instanceof Reply.Failure failure) {
      throw new IOException("the source refuses " + key + ": " + failure.line());
    }
    return reply;
  }

  private Output output(boolean ofValkey) {
    if (output == null) {
      RdbFileWriter file = ofValkey ? RdbFileWriter.ofValkey(target) : new RdbFileWriter(target);
      output = new Output(file, new RdbRecordWriter(file.records()), ofValkey);
    }
    return output;
  }

  private static byte[] bytes(Reply reply) {
    return reply instanceof Reply.Bulk bulk ? bulk.bytes() : new byte[0];
  }
}
