package io.starling.node.client.connection;

import io.starling.node.command.Command;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.ClusterPortRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Refuses what Redis Cluster refuses: other databases, and keys that a command does not name. */
public final class ClusterPortRules implements ConnectionExtension {
  @Override
  public List<Check> checks() {
    return List.of((connection, command, arguments) -> {
      String text = connection.mode() == PortMode.CLUSTER ? refusal(command, arguments) : null;
      return text == null ? null : Reply.failure(ErrorCode.ERR, text);
    });
  }

  private static @Nullable String refusal(Command command, List<byte[]> arguments) {
    ClusterPortRule rule = command.clusterPortRule();
    try {
      return rule == null ? null : rule.refusal(arguments);
    } catch (RefusedException reportedAtEvaluation) {
      return null;
    }
  }
}
