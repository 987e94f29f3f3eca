package io.starling.node.command.table;

import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.ExecutionScope.BySegment;
import io.starling.node.command.Row;
import io.starling.node.command.SegmentView;
import io.starling.node.command.bitmap.BitmapCommands;
import io.starling.node.command.blocking.BlockingAttempts;
import io.starling.node.command.dump.DumpCommands;
import io.starling.node.command.dump.LoadCommands;
import io.starling.node.command.dump.SnapshotCommands;
import io.starling.node.command.geo.GeoCommands;
import io.starling.node.command.hash.HashCommands;
import io.starling.node.command.hyperloglog.HyperLogLogCommands;
import io.starling.node.command.keyspace.KeyspaceCommands;
import io.starling.node.command.list.ListCommands;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.script.ScriptCommands;
import io.starling.node.command.set.SetCommands;
import io.starling.node.command.sort.SortCommands;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.stream.StreamCommands;
import io.starling.node.command.string.MsetRest;
import io.starling.node.command.string.StringCommands;
import io.starling.node.command.transaction.CheckedReads;
import io.starling.node.command.transaction.TransactionCommands;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.command.zset.SortedSetCommands;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All commands, collected from the {@linkplain Row rows} that declare them.
 *
 * <p>Thread rule: immutable, any thread.
 */
public final class CommandTable {
  private static final List<Command> FOR_CLIENTS =
      numbered(
          Stream.of(
              StringCommands.ROWS,
              BitmapCommands.ROWS,
              PubSubRows.ROWS,
              HyperLogLogCommands.ROWS,
              HashCommands.ROWS,
              ListCommands.ROWS,
              SetCommands.ROWS,
              SortedSetCommands.ROWS,
              GeoCommands.ROWS,
              StreamCommands.ROWS,
              KeyspaceCommands.ROWS,
              SortCommands.ROWS,
              DumpCommands.ROWS,
              LoadCommands.ROWS,
              SnapshotCommands.ROWS,
              TransactionCommands.ROWS,
              ScriptCommands.rows(NestedCommands.EVALUATOR),
              ConnectionRows.ROWS,
              ServerRows.ROWS,
              ClusterRows.REPLICATION,
              ClusterRows.ROWS,
              SentinelRows.ROWS));

  /** What nodes ask of a segment on behalf of a client's command. */
  private static final List<Command> INTERNAL =
      Stream.of(
              KeyspaceCommands.INTERNAL,
              SnapshotCommands.INTERNAL,
              MsetRest.INTERNAL,
              CheckedReads.internal(FOR_CLIENTS),
              new BlockingAttempts(NestedCommands.EVALUATOR).internal(),
              new TransactionCommands(NestedCommands.EVALUATOR).internal())
          .flatMap(List::stream)
          .toList();

  private static final List<Command> BY_ID =
      FOR_CLIENTS.stream()
          .flatMap(row -> Stream.concat(Stream.of(row), row.subcommands().stream()))
          .toList();
  private static final List<Command> FOR_SEGMENTS =
      Stream.concat(FOR_CLIENTS.stream().filter(CommandTable::runsInSegment), INTERNAL.stream())
          .toList();

  private static final CommandIndex BY_CLIENT_NAME = new CommandIndex(FOR_CLIENTS);
  private static final CommandIndex BY_SEGMENT_NAME = new CommandIndex(FOR_SEGMENTS);

  private CommandTable() {}

  /** Every command that a client may send, in the order in which COMMAND reports them. */
  public static List<Command> all() {
    return FOR_CLIENTS;
  }

  /** The same commands and their subcommands, indexed by {@link Command#id}. */
  public static List<Command> byId() {
    return BY_ID;
  }

  /**
   * The command that a client means by a name in any case; null if there is none. Never finds an
   * internal command.
   */
  public static @Nullable Command find(byte[] name) {
    return BY_CLIENT_NAME.find(name);
  }

  /**
   * The command that a segment is asked to evaluate, which may be internal; null if there is none.
   *
   * @param arguments the command's name first, and then that of its subcommand
   */
  public static @Nullable Command forSegment(List<byte[]> arguments) {
    Command command = arguments.isEmpty() ? null : BY_SEGMENT_NAME.find(arguments.get(0));
    if (command == null || !command.isContainer()) {
      return command;
    }
    return arguments.size() > 1 ? command.subcommand(arguments.get(1)) : null;
  }

  /** Whether a request is a script that may write, or a transaction with one. */
  public static boolean runsWritingScript(List<byte[]> arguments) {
    Command command = forSegment(arguments);
    List<List<byte[]>> commands =
        command != null && command.has(Trait.CARRIES_TRANSACTION)
            ? TransactionRequests.commandsOf(arguments).orElse(List.of())
            : List.of(arguments);
    return commands.stream()
        .map(CommandTable::forSegment)
        .anyMatch(each -> each != null && each.isWritingScript());
  }

  /**
   * Evaluates, at the primary, a command whose keys all lie in the view's segment, or an internal
   * one. Never throws because of what a client sent.
   *
   * @param arguments the command's name first, in any case
   */
  public static Reply evaluate(SegmentView view, List<byte[]> arguments) {
    return evaluate(forSegment(arguments), view, arguments);
  }

  /** The same, with what {@link #forSegment} has found. */
  public static Reply evaluate(
      @Nullable Command command, SegmentView view, List<byte[]> arguments) {
    if (command != null && command.scope() instanceof BySegment bySegment) {
      return command.evaluate(bySegment, view, arguments);
    }
    return CommandErrors.unknownCommand(arguments);
  }

  private static List<Command> numbered(Stream<List<Command>> groups) {
    AtomicInteger ids = new AtomicInteger();
    return groups.flatMap(List::stream).map(row -> row.numbered(ids::getAndIncrement)).toList();
  }

  private static boolean runsInSegment(Command row) {
    return row.scope() instanceof BySegment
        || row.subcommands().stream().anyMatch(CommandTable::runsInSegment);
  }
}
