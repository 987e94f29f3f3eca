package io.starling.node.importing.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.importing.TargetLimits;
import io.starling.node.importing.live.CommandReader;
import io.starling.node.importing.live.Translation;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * One file, plain or in gzip: a snapshot, commands, or a snapshot and then commands. It stays open
 * between passes, so a server may replace, delete or extend it meanwhile.
 */
final class SourceFile implements AutoCloseable {
  /** {@code redis-cli --rdb -} leaves the end mark of the transfer behind the checksum. */
  private static final int END_MARK_BYTES = 40;

  private static final int NAMED_COMMANDS_MAX = 10;

  /** Receives each command other than SELECT, MULTI and EXEC. */
  interface Commands {
    void accept(int database, CommandReader.Parsed command);
  }

  private interface Pass {
    void run(FastInput in) throws IOException;
  }

  private final Path path;
  private final FileChannel channel;
  private TargetLimits limits = TargetLimits.LATEST;
  private long commandsStart;

  /** After the last command that is complete and outside an unfinished transaction. */
  private long commandsEnd;

  private SourceFile(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
  }

  static SourceFile open(Path path) throws IOException {
    if (!Files.exists(path) && !path.toString().equals("-")) {
      throw new IOException(path + ": no such file");
    }
    if (!Files.isRegularFile(path)) {
      throw new IOException(path + " cannot be read twice; save the data to a file first");
    }
    if (!Files.isReadable(path)) {
      throw new IOException(path + ": permission denied");
    }
    return new SourceFile(path, FileChannel.open(path));
  }

  /** What a file may be, by its place among others. */
  record Role(boolean mayHaveSnapshot, boolean mayBeEmpty, boolean mayBeTruncated) {
    static final Role ALONE = new Role(true, false, true);
  }

  /**
   * The first pass, which checks the structure. It also shows the commands of a transaction that
   * turns out to be unfinished.
   */
  void inspect(
      Role role,
      TargetLimits target,
      RdbVisitor snapshot,
      Commands commands,
      Consumer<String> warnings)
      throws IOException {
    limits = target;
    pass(in -> {
      if (in.peek() < 0 && role.mayBeEmpty()) {
        return;
      }
      if (role.mayHaveSnapshot() && !startsCommand(in)) {
        inspectSnapshot(in, snapshot, warnings);
      }
      commandsStart = in.position();
      commandsEnd = commandsStart;
      List<String> unfinished = inspectCommands(in, commands);
      if (commandsEnd < in.position()) {
        truncated(role, in.position() - commandsEnd, unfinished, warnings);
      }
    });
  }

  private void inspectSnapshot(FastInput in, RdbVisitor visitor, Consumer<String> warnings)
      throws IOException {
    RdbException.require(in.peek() >= 0, "the file is empty");
    RdbException.require(
        in.peek() == 'R' || in.peek() == 'V', "this is not an RDB file or an append-only file");
    if (!RdbFileReader.read(in, visitor)) {
      warnings.accept("Warning: the file has no checksum, so only its structure was checked.");
    }
    if (!startsCommand(in)) {
      String rest = new String(in.readNBytes(END_MARK_BYTES + 1), ISO_8859_1);
      RdbException.require(
          rest.matches("(\\p{Alnum}{" + END_MARK_BYTES + "})?"), "there are bytes after the end");
    }
  }

  /** Returns the first commands of an unfinished transaction. */
  private List<String> inspectCommands(FastInput in, Commands commands) throws IOException {
    Session session = new Session(in, limits);
    List<String> open = new ArrayList<>();
    try {
      while (in.peek() >= 0) {
        CommandReader.Parsed command = session.next();
        if (command != null) {
          commands.accept(session.database, command);
          if (session.inTransaction && open.size() < NAMED_COMMANDS_MAX) {
            open.add(Translation.describe(command.words(), session.database));
          }
        }
        if (!session.inTransaction) {
          commandsEnd = in.position();
          open.clear();
        }
      }
    } catch (CommandReader.MalformedException e) {
      if (!e.isTruncated()) {
        throw new IOException(
            "%s, byte %d: %s. If the file was copied as text, copy it again as binary. Otherwise `redis-check-aof --fix` can cut off all that follows byte %d"
                .formatted(path, in.position(), e.getMessage(), commandsEnd),
            e);
      }
    }
    return open;
  }

  private void truncated(Role role, long bytes, List<String> unfinished, Consumer<String> warnings)
      throws IOException {
    if (!role.mayBeTruncated()) {
      throw new IOException(
          "%s is truncated after byte %d, and later files build on it"
              .formatted(path, commandsEnd));
    }
    warnings.accept(
        "Warning: %s ends within a command or transaction. Its last %d bytes, from byte %d on, are left out, as Redis does at its start%s"
            .formatted(
                path,
                bytes,
                commandsEnd,
                unfinished.isEmpty() ? "." : ": " + String.join(", ", unfinished)));
  }

  /** A later pass over the snapshot, if there is one. */
  void readSnapshot(RdbVisitor visitor) throws IOException {
    if (commandsStart > 0) {
      pass(in -> RdbFileReader.read(in, visitor));
    }
  }

  /** A later pass over the commands that {@link #inspect} found complete. */
  void readCommands(Commands commands) throws IOException {
    if (commandsEnd == commandsStart) {
      return;
    }
    pass(in -> {
      in.skipNBytes(commandsStart);
      Session session = new Session(in, limits);
      while (in.position() < commandsEnd) {
        CommandReader.Parsed command = session.next();
        if (command != null) {
          commands.accept(session.database, command);
        }
      }
    });
  }

  private static boolean startsCommand(FastInput in) throws IOException {
    return in.peek() == '*' || in.peek() == '#';
  }

  private void pass(Pass pass) throws IOException {
    try {
      InputStream raw = Channels.newInputStream(channel.position(0));
      run(pass, new FastInput(isGzip() ? new GZIPInputStream(raw, 64 << 10) : raw));
    } catch (ZipException | EOFException e) {
      throw new IOException(path + ": the gzip data is damaged or truncated", e);
    }
  }

  private void run(Pass pass, FastInput in) throws IOException {
    try {
      pass.run(in);
    } catch (RdbException e) {
      throw new IOException(
          "%s, byte %d: %s%s"
              .formatted(
                  path,
                  in.position(),
                  e.getMessage(),
                  e.isUnsupported()
                      ? "; its length is unknown, so it cannot be skipped. Remove it in the source, unless the file is damaged"
                      : ""),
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

  /** The state of the connection that the commands of one file seem to come from. */
  private static final class Session {
    private final FastInput in;
    private final CommandReader reader;
    private int database;
    private boolean inTransaction;

    Session(FastInput in, TargetLimits limits) {
      this.in = in;
      this.reader = new CommandReader(in, limits);
    }

    /** Null for an annotation, or a command that changes only this state. */
    CommandReader.@Nullable Parsed next() throws IOException {
      if (in.peek() == '#') {
        reader.skipAnnotation();
        return null;
      }
      CommandReader.Parsed command = reader.read();
      switch (Translation.name(command.words())) {
        case "SELECT" -> {
          String index = Translation.word(command.words(), 1);
          RdbException.require(index.matches("[0-9]{1,9}"), "SELECT names no database");
          database = Integer.parseInt(index);
        }
        case "MULTI" -> inTransaction = true;
        case "EXEC" -> inTransaction = false;
        default -> {
          return command;
        }
      }
      return null;
    }
  }
}
