package io.starling.node.command.sort;

import static io.starling.node.command.CommandFlag.DENYOOM;
import static io.starling.node.command.CommandFlag.MOVABLEKEYS;
import static io.starling.node.command.CommandFlag.READONLY;
import static io.starling.node.command.CommandFlag.WRITE;
import static io.starling.node.command.CommandGroup.flags;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.KeyRange;
import io.starling.node.command.argument.RefusedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of the command table for sorting. */
public final class SortCommands {
  private static final CommandGroup GENERIC = new CommandGroup("generic");

  public static final List<Command> ROWS =
      List.of(
          GENERIC
              .row(
                  "sort",
                  -2,
                  flags(WRITE, DENYOOM, MOVABLEKEYS),
                  new KeyRange(1, 1, 1, SortCommands::keysOf),
                  Sort::sort)
              .since("1.0.0", "Sorts a list, set or sorted set, and may store the result."),
          GENERIC
              .row("sort_ro", -2, flags(READONLY, MOVABLEKEYS), KeyRange.ONE, Sort::sortReadOnly)
              .since("7.0.0", "Sorts a list, set or sorted set."));

  private SortCommands() {}

  /**
   * The option that reads keys which the command does not name: BY, GET, or null. Refuses bad
   * syntax.
   */
  public static @Nullable String patternOption(List<byte[]> arguments) {
    return SortOptions.parse(arguments, /* mayStore= */ true).patternOption();
  }

  private static List<byte[]> keysOf(List<byte[]> arguments) {
    try {
      byte[] store = SortOptions.parse(arguments, /* mayStore= */ true).store();
      return store == null ? List.of(arguments.get(1)) : List.of(arguments.get(1), store);
    } catch (RefusedException malformed) {
      return List.of(arguments.get(1));
    }
  }
}
