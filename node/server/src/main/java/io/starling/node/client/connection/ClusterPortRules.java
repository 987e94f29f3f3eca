package io.starling.node.client.connection;

import io.starling.node.command.Command;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.keyspace.Databases;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.sort.SortCommands;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Refuses what Redis Cluster refuses: other databases, and keys that a command does not name. */
public final class ClusterPortRules implements ConnectionExtension {
  @Override
  public List<Check> checks() {
    return List.of(
        (connection, command, arguments) -> {
          String text = connection.mode() == PortMode.CLUSTER ? refusal(command, arguments) : null;
          return text == null ? null : Reply.failure(ErrorCode.ERR, text);
        });
  }

  private static @Nullable String refusal(Command command, List<byte[]> arguments) {
    try {
      return switch (command.name()) {
        case "move" -> "MOVE is not allowed in cluster mode";
        case "swapdb" -> "SWAPDB is not allowed in cluster mode";
        case "copy" ->
            Databases.targetOfCopy(arguments, 0) == 0
                ? null
                : "Copying to another database is not allowed in cluster mode";
        case "sort", "sort_ro" -> {
          String option = SortCommands.patternOption(arguments);
          yield option == null ? null : option + " option of SORT denied in Cluster mode.";
        }
        default -> null;
      };
    } catch (RefusedException reportedAtEvaluation) {
      return null;
    }
  }
}
