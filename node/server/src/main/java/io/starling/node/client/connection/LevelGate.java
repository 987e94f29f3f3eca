package io.starling.node.client.connection;

import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.spec.Trait;
import io.starling.node.level.NodeLevel;
import java.util.Arrays;
import java.util.List;

/** Refuses new commands at the client's node until that node is finalized. */
public record LevelGate(NodeLevel level) implements ConnectionExtension {
  private static final byte[] FIRST_DATABASE = {'0'};

  @Override
  public List<Check> checks() {
    return List.of((connection, command, arguments) ->
        level.hasDataTypes() || permits(command, arguments) ? null : CommandErrors.NOT_FINALIZED);
  }

  private static boolean permits(Command command, List<byte[]> arguments) {
    return command.has(Trait.SELECT)
        ? Arrays.equals(arguments.get(1), FIRST_DATABASE)
        : command.has(Trait.LEVEL_ONE);
  }
}
