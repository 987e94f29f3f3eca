package io.starling.node.importing.live;

import io.starling.node.command.argument.Limits;
import io.starling.node.importing.ImportStoppedException;
import io.starling.node.importing.TargetLimits;
import io.starling.node.importing.source.Topology;
import io.starling.node.remote.FastInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Cuts the replication stream into batches of writes. */
final class CommandStream {
  static final int DATABASES = 16;
  private static final int BATCH_WRITES = 2_000;
  private static final long BATCH_BYTES = 2L << 20;

  /** The heap that a command takes besides its arguments. */
  private static final int COMMAND_BYTES = 160;

  private final TargetLimits limits;
  private final FastInput in;
  private final long startOffset;
  private final Omissions omissions;
  private final Consumer<String> warnings;
  private final CommandReader reader;
  private final Mentions warned = new Mentions();
  private int database;
  private boolean inTransaction;
  private boolean joined;
  private boolean ofShard;
  private boolean fieldsExpire;
  private long batchBytes;
  private long activity;

  CommandStream(
      InputStream stream,
      long startOffset,
      int database,
      TargetLimits limits,
      Omissions omissions,
      Consumer<String> warnings) {
    this.in = new FastInput(stream);
    this.limits = limits;
    this.reader = new CommandReader(in, limits);
    this.warnings = warnings;
    this.startOffset = startOffset;
    this.database = database;
    this.omissions = omissions;
  }

  /** The snapshot has fields with deadlines, so an HDEL may be their expiry. */
  void expectFieldExpiry() {
    fieldsExpire = true;
  }

  /** Other streams write to the same target, in no common order. */
  void markAsShard() {
    ofShard = true;
  }

  private static void requireWithinShard(String name) throws IOException {
    if (name.equals("RESTORE-ASKING")) {
      throw new ImportStoppedException(Topology.RESHARDED);
    }
    if (name.equals("FLUSHALL") || name.equals("FLUSHDB") || name.equals("SWAPDB")) {
      throw new ImportStoppedException(
          name
              + " on one shard of the source cannot be applied: it would reach the keys of all shards");
    }
  }

  long offset() {
    return startOffset + in.position();
  }

  /**
   * Counts the writes other than deletions of one key or of fields, which an unused source also
   * sends as they expire.
   */
  long activity() {
    return activity;
  }

  /**
   * Reads on towards an offset. A batch ends inside a transaction only if that exceeds the size of
   * a request.
   */
  List<SourceWrite> nextBatch(long untilOffset) throws IOException {
    List<SourceWrite> batch = new ArrayList<>();
    batchBytes = 0;
    while (inTransaction
        ? batchBytes < BATCH_BYTES + limits.requestBytesMax()
        : offset() < untilOffset && batch.size() < BATCH_WRITES && batchBytes < BATCH_BYTES) {
      CommandReader.Parsed parsed = read();
      List<byte[]> command = parsed.words();
      boolean whole = parsed.whole();
      batchBytes += whole ? Limits.requestBytes(command) : 0;
      batchBytes += limits.largeRequests() ? COMMAND_BYTES : 0;
      switch (Translation.name(command)) {
        case "SELECT" -> {
          String index = Translation.word(command, 1);
          require(index.matches("[0-9]{1,9}"));
          database = Integer.parseInt(index);
        }
        case "MULTI" -> inTransaction = true;
        case "EXEC" -> {
          inTransaction = false;
          joined = false;
        }
        default -> add(command, whole, batch);
      }
    }
    // An older target refuses such a batch, and the applier then says so.
    if (inTransaction && limits.largeRequests()) {
      warnings.accept("Applying a transaction in parts: " + limits.tooLarge());
    }
    return batch;
  }

  private void add(List<byte[]> command, boolean whole, List<SourceWrite> batch)
      throws IOException {
    Translation.warning(command, database).filter(warned::isFirst).ifPresent(warnings);
    List<List<byte[]>> translated = Translation.of(command);
    if (translated.isEmpty()) {
      return;
    }
    String name = Translation.name(command);
    fieldsExpire |= name.equals("HPEXPIREAT") || name.equals("HSETEX");
    if (ofShard) {
      requireWithinShard(name);
    }
    if (!(fieldsExpire && name.equals("HDEL"))
        && (command.size() != 2 || !(name.equals("DEL") || name.equals("UNLINK")))) {
      activity++;
    }
    int selected =
        name.equals("FLUSHALL") || name.equals("SWAPDB") || name.equals("FUNCTION") ? 0 : database;
    SourceWrite write = new SourceWrite(offset(), selected, joined, translated);
    String obstacle = whole ? obstacle(write) : limits.tooLarge();
    if (obstacle == null) {
      batch.add(write);
      joined = inTransaction;
    } else {
      omissions.add(Translation.describe(command, database) + ": " + obstacle);
    }
  }

  private static @Nullable String obstacle(SourceWrite write) {
    String missing = Translation.obstacle(write.commands().getFirst());
    if (missing != null) {
      return missing;
    }
    return write.database() < DATABASES ? null : "Starling has " + DATABASES + " databases";
  }

  private CommandReader.Parsed read() throws IOException {
    try {
      return reader.read();
    } catch (CommandReader.MalformedException e) {
      throw malformed();
    }
  }

  private ImportStoppedException malformed() {
    return new ImportStoppedException("the replication stream is malformed at offset " + offset());
  }

  private void require(boolean wellFormed) throws IOException {
    if (!wellFormed) {
      throw malformed();
    }
  }
}
