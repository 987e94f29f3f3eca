package io.starling.node.command.table;

import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.Effect;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.NestedEvaluator;
import io.starling.node.command.SegmentCommand;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.keyspace.Databases;
import io.starling.node.command.keyspace.SingleSegment;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The one {@link NestedEvaluator}, on the command table. Immutable. */
public final class NestedCommands implements NestedEvaluator {
  public static final NestedEvaluator EVALUATOR = new NestedCommands();

  private static final Reply PONG = new Reply.Status("PONG");

  /** At these prices the messages of one request fill at most half of the publication log. */
  private static final int PUBLICATION_UNITS = 50;

  private static final int PUBLISHED_BYTES_PER_UNIT = 8;

  private NestedCommands() {}

  /** The error for a command on the whole keyspace where there are several segments. */
  public static Reply spansSegments(Command command) {
    return Reply.failure(
        ErrorCode.ERR,
        "'"
            + command.name()
            + "' covers all segments and cannot run in a transaction on the cluster port");
  }

  @Override
  public @Nullable Command resolve(List<byte[]> arguments) {
    Command command = CommandTable.find(arguments.getFirst());
    return command != null && command.isContainer() && arguments.size() > 1
        ? command.subcommand(arguments.get(1))
        : command;
  }

  @Override
  public boolean supports(Command command) {
    return inSegment(command) != null;
  }

  @Override
  public Reply evaluate(SegmentView view, Command command, List<byte[]> arguments) {
    SegmentCommand evaluator = inSegment(command);
    return evaluator == null
        ? Reply.failure(
            ErrorCode.ERR, "'" + command.name() + "' needs a connection and cannot run in a script")
        : view.evaluateNested(command, evaluator, arguments);
  }

  private static @Nullable SegmentCommand inSegment(Command command) {
    return switch (command.scope()) {
      case ExecutionScope.BySegment bySegment -> bySegment.command();
      case ExecutionScope.ByEverySegment every ->
          (view, arguments) -> {
            if (!view.holdsAllKeys()) {
              throw ForeignKey.accessedAll(command);
            }
            return SingleSegment.evaluate(command, view, arguments);
          };
      case ExecutionScope.ByConnection byConnection -> withoutConnection(command.name());
    };
  }

  private static @Nullable SegmentCommand withoutConnection(String name) {
    return switch (name) {
      case "ping" -> NestedCommands::ping;
      case "echo" -> (view, arguments) -> new Reply.Bulk(arguments.get(1));
      case "time" -> NestedCommands::time;
      case "select" -> NestedCommands::select;
      case "publish", "spublish" ->
          (view, arguments) -> publish(view, arguments, name.equals("spublish"));
      default -> null;
    };
  }

  private static Reply ping(SegmentView view, List<byte[]> arguments) {
    if (arguments.size() > 2) {
      throw new RefusedException(CommandErrors.wrongArgumentCountText("ping"));
    }
    return arguments.size() == 1 ? PONG : new Reply.Bulk(arguments.get(1));
  }

  private static Reply time(SegmentView view, List<byte[]> arguments) {
    return Reply.array(
        new Reply.Bulk(Integers.format(view.nowMillis() / 1_000)),
        new Reply.Bulk(Integers.format(view.nowMillis() % 1_000 * 1_000)));
  }

  private static Reply select(SegmentView view, List<byte[]> arguments) {
    view.setContext(view.context().withDatabase(Databases.parseIndex(arguments.get(1))));
    return Reply.OK;
  }

  private static Reply publish(SegmentView view, List<byte[]> arguments, boolean sharded) {
    if (arguments.get(1).length > Effect.Publication.CHANNEL_BYTES_MAX) {
      throw new RefusedException(Effect.Publication.CHANNEL_TOO_LONG);
    }
    if (arguments.get(2).length > Entry.VALUE_LENGTH_MAX) {
      return Limits.argumentTooLong(arguments.get(2).length);
    }
    view.charge(
        PUBLICATION_UNITS
            + (arguments.get(1).length + arguments.get(2).length) / PUBLISHED_BYTES_PER_UNIT);
    view.emit(new Effect.Publication(arguments.get(1), arguments.get(2), sharded));
    return Reply.number(
        view.services().subscriberEstimate(arguments.get(1), sharded, view::charge));
  }
}
