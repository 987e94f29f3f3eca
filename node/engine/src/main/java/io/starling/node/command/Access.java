package io.starling.node.command;

import java.util.List;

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

  /** The rows of an internal command, one for each access. */
  public static List<Command> rows(
      String name, int arity, KeyRange keys, SegmentCommand evaluator) {
    CommandGroup group = new CommandGroup("internal");
    return List.of(
        group.row(READ.nameOf(name), arity, CommandGroup.READ, keys, evaluator),
        group.row(EDIT.nameOf(name), arity, CommandGroup.EDIT, keys, evaluator),
        group.row(GROW.nameOf(name), arity, CommandGroup.GROW, keys, evaluator));
  }
}
