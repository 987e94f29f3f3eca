package io.starling.node.command;

import io.starling.node.command.ExecutionScope.BySegment;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.AclCategory;
import io.starling.node.command.spec.BlockingForm;
import io.starling.node.command.spec.Channels;
import io.starling.node.command.spec.ClusterPortRule;
import io.starling.node.command.spec.HitRule;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.spec.ReplyExtent;
import io.starling.node.command.spec.Secrets;
import io.starling.node.command.spec.Tip;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.spec.WriteKind;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is known of a command before it runs. It is declared by a {@link Row}.
 *
 * @param name in lower case; of a subcommand {@code container|name}. For messages and look-ups: no
 *     code outside the table may branch on it
 * @param arity number of arguments, names included; negative if it is the least number
 * @param flags iterated in the order of declaration
 * @param scope who evaluates it
 * @param replyExtent how much of its keys' values it returns
 * @param traitBits see {@link #has}
 * @param blocking null unless it has the flag BLOCKING
 * @param clusterPortRule null if both ports accept the same calls
 * @param shortcut null if every call takes the evaluator
 * @param subcommands of a container such as CLIENT; else empty
 * @param id its index in {@code CommandTable.byId}; -1 for an internal command
 */
public record Command(
    String name,
    int arity,
    CommandFlags flags,
    Keys keys,
    ExecutionScope scope,
    Description description,
    Set<AclCategory> categories,
    ReplyExtent replyExtent,
    long traitBits,
    HitRule hitRule,
    WriteKind writeKind,
    @Nullable BlockingForm blocking,
    Channels channels,
    Secrets secrets,
    @Nullable ClusterPortRule clusterPortRule,
    @Nullable Shortcut shortcut,
    List<Command> subcommands,
    int id) {
  private static final long SCRIPT = CommandFlags.bit(CommandFlag.NO_MANDATORY_KEYS);
  private static final long READ_ONLY = CommandFlags.bit(CommandFlag.READONLY);

  /**
   * What COMMAND and HELP tell clients.
   *
   * @param since the version of Redis that brought the command
   * @param syntax see {@link Row#syntax}; empty without arguments
   */
  public record Description(
      CommandGroup group, String since, String summary, String syntax, List<Tip> tips) {}

  /** Whether so many arguments, the name included, are acceptable. */
  public boolean accepts(int argumentCount) {
    return arity < 0 ? argumentCount >= -arity : argumentCount == arity;
  }

  @SuppressWarnings("EnumOrdinal") // The mask is neither stored nor sent.
  public boolean is(CommandFlag flag) {
    return (flags.mask >>> flag.ordinal() & 1) != 0;
  }

  @SuppressWarnings("EnumOrdinal") // As above.
  public boolean has(Trait trait) {
    return (traitBits >>> trait.ordinal() & 1) != 0;
  }

  /** The size of the largest write that it may make. */
  public long writeBytesMax() {
    return has(Trait.LARGE_WRITE) ? Limits.REQUEST_BYTES_MAX : Limits.WRITE_BYTES_MAX;
  }

  /** Whether a segment may answer it {@link Outgrown}. */
  public boolean mayOutgrow() {
    return runsAgainAsItIs()
        || has(Trait.PART_OF_READ)
        || has(Trait.CARRIES_BLOCKING_COMMAND)
        || has(Trait.TRIAL);
  }

  /**
   * Whether the same request then runs on a worker. Otherwise it is a part of a client's command,
   * and its sender gets the reply.
   */
  public boolean runsAgainAsItIs() {
    return id >= 0 ? !has(Trait.STAYS_AT_PRIMARY) : has(Trait.CARRIES_TRANSACTION);
  }

  /** Whether it runs a script that may write. As in Redis, such a row lacks the flag WRITE. */
  public boolean isWritingScript() {
    return (flags.mask & (SCRIPT | READ_ONLY)) == SCRIPT;
  }

  /** Whether it has subcommands. */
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
  public String ownName() {
    return name.substring(name.indexOf('|') + 1);
  }

  /** The same command with the next id, and its subcommands with the following ones. */
  public Command numbered(IntSupplier ids) {
    int own = ids.getAsInt();
    return copy(scope, shortcut, subcommands.stream().map(row -> row.numbered(ids)).toList(), own);
  }

  /** The same command with another implementation. */
  public Command withScope(ExecutionScope other) {
    return copy(other, null, subcommands, id);
  }

  private Command copy(
      ExecutionScope newScope,
      @Nullable Shortcut newShortcut,
      List<Command> newSubcommands,
      int newId) {
    return new Command(
        name,
        arity,
        flags,
        keys,
        newScope,
        description,
        categories,
        replyExtent,
        traitBits,
        hitRule,
        writeKind,
        blocking,
        channels,
        secrets,
        clusterPortRule,
        newShortcut,
        newSubcommands,
        newId);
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
