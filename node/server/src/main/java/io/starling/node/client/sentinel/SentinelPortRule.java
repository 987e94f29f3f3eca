package io.starling.node.client.sentinel;

import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.table.CommandTable;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** On the Sentinel port, the commands that Redis Sentinel lacks are unknown. */
public final class SentinelPortRule {

  private SentinelPortRule() {}

  /** Empty for the other ports, whose requests thus do not pay for it. */
  public static Stream<ConnectionExtension.Check> checksOf(PortMode mode) {
    return mode == PortMode.SENTINEL ? Stream.of(SentinelPortRule::refusal) : Stream.empty();
  }

  private static @Nullable Reply refusal(
      Connection connection, Command command, List<byte[]> arguments) {
    Command first = CommandTable.find(arguments.getFirst());
    boolean known =
        first != null
            && (first.description().group() == CommandGroup.CONNECTION
                || first.has(Trait.ALLOWED_WHILE_SUBSCRIBED)
                || first.has(Trait.ON_SENTINEL_PORT));
    return known ? null : CommandErrors.unknownCommand(arguments);
  }
}
