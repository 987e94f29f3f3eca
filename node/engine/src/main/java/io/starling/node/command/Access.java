package io.starling.node.command;

import io.starling.node.command.spec.Keys;
import io.starling.node.command.spec.ReplyExtent;
import io.starling.node.command.spec.Tip;
import io.starling.node.command.spec.Trait;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a request may do to a segment. An internal command that carries others has a row for each,
 * so that it is admitted and retried as they would be.
 */
public enum Access {
  READ("-read"),
  EDIT("-edit"),
  GROW("-grow");

  private final String suffix;

  Access(String suffix) {
    this.suffix = suffix;
  }

  /** A script or publication counts as an edit: it must not be repeated. */
  public static Access of(Command command) {
    if (command.is(CommandFlag.DENYOOM)) {
      return GROW;
    }
    boolean reads =
        command.scope() instanceof ExecutionScope.ByConnection
            ? !command.is(CommandFlag.PUBSUB)
            : command.is(CommandFlag.READONLY);
    return reads ? READ : EDIT;
  }

  public Access and(Access other) {
    return compareTo(other) >= 0 ? this : other;
  }

  public String nameOf(String internalCommand) {
    return internalCommand + suffix;
  }

  /** The variants of an internal command, one for each access. */
  public static List<Command> rows(
      String name, int arity, Keys keys, SegmentCommand evaluator, Trait trait) {
    return CommandGroup.INTERNAL.of(
        Stream.of(values())
            .map(access ->
                Row.internal(access.nameOf(name), arity, access.flags(), keys, evaluator)
                    .reply(ReplyExtent.UNKNOWN, Tip.NO_TIPS)
                    .traits(trait))
            .toArray(Row[]::new));
  }

  private CommandFlags flags() {
    return switch (this) {
      case READ -> CommandFlags.READ_SLOW;
      case EDIT -> CommandFlags.EDIT_SLOW;
      case GROW -> CommandFlags.GROW_SLOW;
    };
  }
}
