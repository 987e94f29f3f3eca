package io.starling.node.importing.live;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.table.CommandTable;
import io.starling.node.remote.FastInput;
import io.starling.storage.entry.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Cuts the replication stream into batches of writes. */
final class CommandStream {
  static final int DATABASES = 16;
  private static final int BATCH_WRITES = 2_000;
  private static final long BATCH_BYTES = 2L << 20;
  private static final int ARGUMENT_OVERHEAD_BYTES = 32;

  private final FastInput in;
  private final long startOffset;
  private final Omissions omissions;
  private int database;
  private boolean inTransaction;
  private boolean joined;
  private long batchBytes;
  private long activity;

  CommandStream(InputStream stream, long startOffset, int database, Omissions omissions) {
    this.in = new FastInput(stream);
    this.startOffset = startOffset;
    this.database = database;
    this.omissions = omissions;
  }

  long offset() {
    return startOffset + in.position();
  }

  /**
   * Counts the writes other than deletions of one key, which an unused source also sends as keys
   * expire.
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
        ? batchBytes < BATCH_BYTES + Limits.REQUEST_BYTES_MAX
        : offset() < untilOffset && batch.size() < BATCH_WRITES && batchBytes < BATCH_BYTES) {
      List<byte[]> command = new ArrayList<>();
      boolean whole = read(command);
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
    return batch;
  }

  private void add(List<byte[]> command, boolean whole, List<SourceWrite> batch)
      throws IOException {
    List<List<byte[]>> translated = Translation.of(command);
    if (translated.isEmpty()) {
      return;
    }
    String name = Translation.name(command);
    if (command.size() != 2 || !(name.equals("DEL") || name.equals("UNLINK"))) {
      activity++;
    }
    int selected =
        name.equals("FLUSHALL") || name.equals("SWAPDB") || name.equals("FUNCTION") ? 0 : database;
    SourceWrite write = new SourceWrite(offset(), selected, joined, translated);
    String obstacle =
        whole ? obstacle(write) : "it has an argument above 8 MiB, or more than 15 MiB in all";
    if (obstacle == null) {
      batch.add(write);
      joined = inTransaction;
    } else {
      omissions.add(SourceWrite.describe(command, database) + ": " + obstacle);
    }
  }

  private static @Nullable String obstacle(SourceWrite write) {
    List<byte[]> first = write.commands().getFirst();
    Command row = CommandTable.find(first.getFirst());
    if (row == null
        || !(row.is(CommandFlag.WRITE) || write.isFunction() || row.name().equals("xgroup"))) {
      return Translation.name(first).matches("HP?EXPIRE(AT)?|HPERSIST|H[GS]ETEX")
          ? "Starling has no expiry of hash fields"
          : "Starling has no such write command";
    }
    return write.database() < DATABASES ? null : "Starling has " + DATABASES + " databases";
  }

  /** Returns false if the command is too large, and only its first arguments were kept. */
  private boolean read(List<byte[]> command) throws IOException {
    boolean whole = true;
    long bytes = 0;
    for (long left = number('*'); left > 0; left--) {
      long length = number('$');
      bytes += length + ARGUMENT_OVERHEAD_BYTES;
      whole &= length <= Entry.VALUE_LENGTH_MAX && bytes <= Limits.REQUEST_BYTES_MAX;
      if (whole) {
        command.add(in.readNBytes((int) length));
      } else {
        in.skipNBytes(length);
      }
      require(in.read() == '\r' && in.read() == '\n');
    }
    require(!command.isEmpty());
    batchBytes += whole ? bytes : 0;
    return whole;
  }

  private long number(char prefix) throws IOException {
    require(in.read() == prefix);
    long number = 0;
    for (int digit = in.read(); digit != '\r'; digit = in.read()) {
      require(digit >= '0' && digit <= '9' && number <= Integer.MAX_VALUE);
      number = 10 * number + digit - '0';
    }
    require(in.read() == '\n');
    return number;
  }

  private void require(boolean wellFormed) throws IOException {
    if (!wellFormed) {
      throw new ImportStoppedException("the replication stream is malformed at offset " + offset());
    }
  }
}
