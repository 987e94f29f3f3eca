package io.starling.node.command.transaction;

import static io.starling.node.command.CommandFlag.ALLOW_BUSY;
import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.LOADING;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.SKIP_SLOWLOG;
import static io.starling.node.command.CommandFlag.STALE;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.connection;
import static io.starling.node.command.Row.local;
import static io.starling.node.command.spec.KeyUsage.INSPECT;
import static io.starling.node.command.spec.KeyUsage.READ_AND_UPDATE;
import static io.starling.node.command.spec.Keys.allKeys;
import static io.starling.node.command.spec.Keys.parsedKeys;
import static io.starling.node.command.spec.Trait.CARRIES_TRANSACTION;
import static io.starling.node.command.spec.Trait.ENDS_TRANSACTION;
import static io.starling.node.command.spec.Trait.NEVER_QUEUED;
import static io.starling.node.command.spec.Trait.TRANSACTION_STEP;

import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.Misrouted;
import io.starling.node.command.NestedEvaluator;
import io.starling.node.command.Row;
import io.starling.node.command.SegmentCommand;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WatchTable;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.ReplyBuffer;
import io.starling.node.command.reply.ReplySize;
import io.starling.node.command.spec.KeySpec;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.spec.Trait;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The rows of the transaction commands, and the evaluators of {@link TransactionRequests}. */
public final class TransactionCommands {
  /** A forwarded reply is cut between its items only, and each part must fit a message. */
  private static final long ITEM_BYTES_MAX = 11L << 20;

  private static final int COMMAND_WORK_UNITS = 3;
  private static final CommandFlags CONTROL = flags(NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY);

  public static final List<Command> ROWS =
      CommandGroup.TRANSACTIONS.of(
          local("multi", 1, CONTROL)
              .since("1.2.0", "Begins to queue commands.")
              .noTips()
              .traits(Trait.MULTI, NEVER_QUEUED),
          local("exec", 1, flags(NOSCRIPT, LOADING, STALE, SKIP_SLOWLOG))
              .since("1.2.0", "Runs the queued commands as one write.")
              .noTips()
              .traits(Trait.EXEC, NEVER_QUEUED, ENDS_TRANSACTION),
          local("discard", 1, CONTROL)
              .since("2.0.0", "Drops the queued commands.")
              .noTips()
              .traits(Trait.DISCARD, NEVER_QUEUED, ENDS_TRANSACTION),
          connection("watch", -2, CONTROL, allKeys(INSPECT))
              .since("2.2.0", "Makes the next EXEC abort if a key changes.")
              .noTips()
              .traits(Trait.WATCH, NEVER_QUEUED)
              .syntax("<key> ..."),
          local("unwatch", 1, CONTROL).since("2.2.0", "Stops watching all keys.").noTips());

  private final NestedEvaluator nested;

  public TransactionCommands(NestedEvaluator nested) {
    this.nested = nested;
  }

  public List<Command> internal() {
    KeySpec anyUse = KeySpec.unknown(READ_AND_UPDATE);
    Keys ofCommands = parsedKeys(new KeysOfCommands(), anyUse);
    Keys afterMessage = parsedKeys(request -> request.subList(2, request.size()), anyUse);
    SegmentCommand step = (view, request) -> view.takeStep(request.get(1));
    return Stream.of(
            Access.rows(TransactionRequests.EXEC, -2, ofCommands, this::exec, CARRIES_TRANSACTION),
            CommandGroup.INTERNAL.of(
                Row.internal(TransactionRequests.WATCH, -2, READ_SLOW, TransactionCommands::watch)
                    .traits(Trait.WATCH_TOKEN),
                Row.internal(
                        TransactionRequests.UNWATCH, 2, READ_SLOW, TransactionCommands::unwatch)
                    .traits(Trait.WATCH_TOKEN)),
            Access.rows(TransactionRequests.STEP, -2, afterMessage, step, TRANSACTION_STEP))
        .flatMap(List::stream)
        .toList();
  }

  private final class KeysOfCommands implements Keys.Finder {
    @Override
    public List<byte[]> keysOf(List<byte[]> request) {
      List<byte[]> keys = new ArrayList<>();
      forEach(request, keys::add);
      return keys;
    }

    @Override
    public void forEach(List<byte[]> request, Consumer<byte[]> visitor) {
      for (List<byte[]> arguments : TransactionRequests.commandsOf(request).orElse(List.of())) {
        Command command = nested.resolve(arguments);
        if (command != null
            && command.accepts(arguments.size())
            && command.scope() instanceof ExecutionScope.BySegment) {
          command.keys().forEach(arguments, visitor);
        }
      }
    }
  }

  private Reply exec(SegmentView view, List<byte[]> request) {
    List<List<byte[]>> commands =
        TransactionRequests.commandsOf(request).orElseThrow(RefusedException::syntaxError);
    String token = TransactionRequests.tokenOf(request);
    if (token.isEmpty()) {
      return evaluateAll(view, commands);
    }
    WatchTable watches = view.primary().watches();
    Reply reply =
        watches.isIntact(token, key -> view.typeOf(key) != null)
            ? evaluateAll(view, commands)
            : Reply.NIL_ARRAY;
    // Only now: a request that meets a lock or a foreign key is evaluated again.
    watches.close(token);
    return reply;
  }

  private Reply evaluateAll(SegmentView view, List<List<byte[]>> commands) {
    view.expectWork((long) COMMAND_WORK_UNITS * commands.size());
    // The view counts the reply of each command as held.
    ReplyBuffer replies = new ReplyBuffer();
    long bytes = 0;
    for (List<byte[]> command : commands) {
      view.charge(COMMAND_WORK_UNITS);
      Reply reply = evaluate(view, command);
      long size = ReplySize.of(reply);
      bytes += size;
      if (view.isLarge()) {
        view.checkReply(bytes);
      } else if (size > ITEM_BYTES_MAX || bytes > Limits.REPLY_BYTES_MAX) {
        throw view.tooLarge(
            "the replies of a transaction are limited to %d bytes each and %d in all"
                .formatted(ITEM_BYTES_MAX, Limits.REPLY_BYTES_MAX));
      }
      replies.add(reply);
    }
    return new Reply.Array(replies.toList());
  }

  private Reply evaluate(SegmentView view, List<byte[]> arguments) {
    Command command = nested.resolve(arguments);
    if (command == null) {
      return CommandErrors.unknownCommand(arguments);
    }
    if (command.scope() instanceof ExecutionScope.ByEverySegment
        && command.is(CommandFlag.WRITE)
        && !view.isAtDriver()
        && view.layout().segmentCount() == 1) {
      // A key that this transaction created and now flushes leaves no trace in its write.
      view.primary().watches().closeUnlessIntact(key -> view.typeOf(key) != null);
    }
    return nested.evaluate(view, command, arguments);
  }

  private static Reply watch(SegmentView view, List<byte[]> request) {
    Map<DatabaseKey, Boolean> keys = new LinkedHashMap<>();
    for (byte[] name : request.subList(2, request.size())) {
      DatabaseKey key = new DatabaseKey(view.context().database(), Key.of(name));
      keys.put(key, view.header(key.key()) != null);
      if (!view.holds(name)) {
        return Misrouted.KEY_MOVED;
      }
    }
    WatchTable watches = view.primary().watches();
    String given = TransactionRequests.tokenOf(request);
    String token = given.isEmpty() ? watches.open() : given;
    return watches.extend(token, keys) ? new Reply.Status(token) : Reply.NIL;
  }

  private static Reply unwatch(SegmentView view, List<byte[]> request) {
    view.primary().watches().close(TransactionRequests.tokenOf(request));
    return Reply.OK;
  }
}
