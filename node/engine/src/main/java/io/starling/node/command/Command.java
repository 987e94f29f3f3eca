package io.starling.node.command;

import io.starling.node.command.ExecutionScope.BySegment;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One row of the command table.
 *
 * @param name in lower case; of a subcommand {@code container|name}
 * @param arity number of arguments, names included; negative if it is the least number
 * @param flags what is known before it runs; iterated in the order of declaration
 * @param keys where its keys are
 * @param scope who evaluates it
 * @param description for COMMAND DOCS
 * @param subcommands of a container such as CLIENT; else empty
 * @param id its index in {@code CommandTable.byId}; -1 for an internal command
 */
public record Command(
    String name,
    int arity,
    CommandFlags flags,
    KeyRange keys,
    ExecutionScope scope,
    Description description,
    List<Command> subcommands,
    int id) {

  public Command(
      String name,
      int arity,
      Set<CommandFlag> flags,
      KeyRange keys,
      ExecutionScope scope,
      Description description,
      List<Command> subcommands,
      int id) {
    this(name, arity, new CommandFlags(flags), keys, scope, description, subcommands, id);
  }

  /**
   * What COMMAND DOCS tells.
   *
   * @param group such as {@code string}
   * @param since the version of Redis that brought the command
   */
  public record Description(String group, String since, String summary) {}

  /** Whether so many arguments, the name included, are acceptable. */
  public boolean accepts(int argumentCount) {
    return arity < 0 ? argumentCount >= -arity : argumentCount == arity;
  }

  public boolean is(CommandFlag flag) {
    return flags.has(flag);
  }

  /** Whether it runs a script that may write. As in Redis, such a row lacks the flag WRITE. */
  public boolean isWritingScript() {
    return is(CommandFlag.NO_MANDATORY_KEYS) && !is(CommandFlag.READONLY);
  }

  /** Whether other commands hang below this one. */
  public boolean isContainer() {
    return !subcommands.isEmpty();
  }

  /** The subcommand that a client means by a name in any case; null if there is none. */
  public @Nullable Command subcommand(byte[] name) {
    for (Command candidate : subcommands) {
      if (Ascii.spells(name, candidate.ownName())) {
        return candidate;
      }
    }
    return null;
  }

  /** The name without that of the container. */
  String ownName() {
    return name.substring(name.indexOf('|') + 1);
  }

  /** The same command with what is to be told about it. */
  public Command since(String version, String summary) {
    Description described = new Description(description.group(), version, summary);
    return new Command(name, arity, flags, keys, scope, described, subcommands, id);
  }

  /** The same command as a container. */
  public Command with(List<Command> rows) {
    return new Command(name, arity, flags, keys, scope, description, rows, id);
  }

  /** The same command with the next id, and its subcommands with the following ones. */
  public Command numbered(IntSupplier ids) {
    int own = ids.getAsInt();
    List<Command> rows = subcommands.stream().map(row -> row.numbered(ids)).toList();
    return new Command(name, arity, flags, keys, scope, description, rows, own);
  }

  /** Evaluates the command in a segment; never throws because of the arguments. */
  public Reply evaluate(BySegment bySegment, SegmentView view, List<byte[]> arguments) {
    if (!accepts(arguments.size())) {
      return CommandErrors.wrongArgumentCount(this);
    }
    int savepoint = view.begin(this);
    try {
      return bySegment.command().evaluate(view, arguments);
    } catch (RefusedException refused) {
      view.rollBackTo(savepoint);
      return Reply.failure(refused.code(), refused.text());
    } finally {
      view.release(savepoint);
    }
  }
}
