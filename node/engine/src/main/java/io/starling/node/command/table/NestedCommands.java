package io.starling.node.command.table;

import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.NestedEvaluator;
import io.starling.node.command.SegmentCommand;
import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The one {@link NestedEvaluator}, on the command table. Immutable. */
public final class NestedCommands implements NestedEvaluator {
  public static final NestedEvaluator EVALUATOR = new NestedCommands();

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
            return command.evaluate(
                new ExecutionScope.BySegment(every.inOneSegment(), ExecutionScope.Split.REFUSED),
                view,
                arguments);
          };
      case ExecutionScope.ByConnection byConnection -> byConnection.nested();
    };
  }
}
