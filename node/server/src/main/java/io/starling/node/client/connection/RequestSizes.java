package io.starling.node.client.connection;

import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.reply.Reply;
import io.starling.node.resp.ArgumentList;
import io.starling.storage.entry.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Refuses what is too large even for a large request. */
public final class RequestSizes {

  private RequestSizes() {}

  /**
   * Only the values of commands on keys may be of any size and number. This keeps all else from the
   * checks and the commands that run in an event loop.
   *
   * @return the error, or null
   */
  public static @Nullable Reply refusal(Command command, List<byte[]> arguments) {
    boolean onKeys = command.scope() instanceof ExecutionScope.BySegment;
    // A command with keys refuses that many by itself, as WATCH must in order to fail its EXEC.
    if (!onKeys
        && command.keys().isEmpty()
        && arguments.size() > ConnectionSettings.ARGUMENT_COUNT_MAX) {
      return Arguments.error(
          "'%s' takes at most %d arguments"
              .formatted(command.name(), ConnectionSettings.ARGUMENT_COUNT_MAX - 1));
    }
    int longest = ArgumentList.longestOf(arguments);
    if (longest > Entry.VALUE_LENGTH_MAX && onKeys) {
      // The first argument is a key, a number, a subcommand or a script.
      longest =
          Math.max(
              arguments.get(1).length, ArgumentList.longestOf(command.keys().viewOf(arguments)));
    }
    return longest <= Entry.VALUE_LENGTH_MAX
        ? null
        : Arguments.error(
            "an argument is %d bytes; only a value to be stored may have more than %d"
                .formatted(longest, Entry.VALUE_LENGTH_MAX));
  }

  /** The error for a request or a transaction that could never get its memory. */
  public static Reply beyondHeap(long bytesMax) {
    return Arguments.error(
        "a request or transaction is limited to "
            + bytesMax
            + " bytes by the heap of this node (-Xmx in STARLING_JAVA_OPTS)");
  }
}
