package io.starling.node.command;

import static io.starling.node.command.CommandFlag.DENYOOM;
import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.READONLY;
import static io.starling.node.command.CommandFlag.WRITE;

import io.starling.node.command.ExecutionScope.Split;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Creates the rows of one group of commands.
 *
 * @param name as in COMMAND DOCS, such as {@code sorted-set}
 */
public record CommandGroup(String name) {
  public static final Set<CommandFlag> READ = flags(READONLY);
  public static final Set<CommandFlag> READ_FAST = flags(READONLY, FAST);
  public static final Set<CommandFlag> EDIT = flags(WRITE);
  public static final Set<CommandFlag> EDIT_FAST = flags(WRITE, FAST);
  public static final Set<CommandFlag> GROW = flags(WRITE, DENYOOM);
  public static final Set<CommandFlag> GROW_FAST = flags(WRITE, DENYOOM, FAST);

  /** A command whose keys must be in one segment. */
  public Command row(
      String command, int arity, Set<CommandFlag> flags, KeyRange keys, SegmentCommand evaluator) {
    return row(command, arity, flags, keys, split(evaluator, Split.REFUSED));
  }

  public Command row(
      String command, int arity, Set<CommandFlag> flags, KeyRange keys, ExecutionScope scope) {
    Command.Description undescribed = new Command.Description(name, "", "");
    return new Command(command, arity, flags, keys, scope, undescribed, List.of(), -1);
  }

  /** A command that only nodes send. */
  public static Command internal(
      String command, int arity, Set<CommandFlag> flags, SegmentCommand evaluator) {
    return new CommandGroup("internal").row(command, arity, flags, KeyRange.NONE, evaluator);
  }

  public static ExecutionScope split(SegmentCommand evaluator, Split split) {
    return new ExecutionScope.BySegment(evaluator, split);
  }

  public static Set<CommandFlag> flags(CommandFlag first, CommandFlag... rest) {
    return Collections.unmodifiableSet(EnumSet.of(first, rest));
  }
}
