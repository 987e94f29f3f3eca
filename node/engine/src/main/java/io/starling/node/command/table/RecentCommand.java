package io.starling.node.command.table;

import io.starling.node.command.Command;
import io.starling.node.command.PackedArguments;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commands of packed requests. A stream of requests mostly repeats one, which then needs
 * no copy of its name. Not thread-safe.
 */
public final class RecentCommand {
  private final Function<List<byte[]>, @Nullable Command> table;
  private byte[] name = {};
  private @Nullable Command command;

  public RecentCommand(Function<List<byte[]>, @Nullable Command> table) {
    this.table = table;
  }

  /** What the table has for a request. */
  public @Nullable Command find(PackedArguments request) {
    int from = request.offset(0);
    if (command != null
        && Arrays.equals(name, 0, name.length, request.bytes(), from, from + request.length(0))) {
      return command;
    }
    Command found = table.apply(request);
    name = request.get(0);
    // A subcommand, whose name is longer, depends on the next argument too.
    command = found != null && found.name().length() == name.length ? found : null;
    return found;
  }
}
