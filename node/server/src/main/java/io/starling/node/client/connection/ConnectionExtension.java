package io.starling.node.client.connection;

import io.starling.node.command.Command;
import io.starling.node.command.reply.Reply;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds commands and checks to the client ports. Called in each connection's event loop. */
public interface ConnectionExtension {
  /** Decides whether a command may run. It is on the path of every request. */
  @FunctionalInterface
  interface Check {
    /** Returns the error, or null to let the command pass. */
    @Nullable Reply refusal(Connection connection, Command command, List<byte[]> arguments);

    /** Whether {@link #refusal} would be null. Leaves no trace of a refusal. */
    default boolean passes(Connection connection, Command command, List<byte[]> arguments) {
      return refusal(connection, command, arguments) == null;
    }

    /** The second check of a queued command. */
    default @Nullable Reply refusalAtExec(
        Connection connection, Command command, List<byte[]> arguments) {
      return refusal(connection, command, arguments);
    }
  }

  /**
   * Evaluators by full name, such as {@code client|id}. They replace the built-in ones. One for a
   * command on keys takes the place of its routing, except in a transaction, and may call {@link
   * Connection#route}.
   */
  default Map<String, ConnectionCommand> commands(PortMode mode) {
    return Collections.emptyMap();
  }

  /** Run after arity and authentication. A queued command is checked again at EXEC. */
  default List<Check> checks() {
    return List.of();
  }

  /** A command that names a script by its digest was queued. */
  default void onScriptQueued(CommandQueue queue, List<byte[]> arguments) {}

  /**
   * At EXEC: sees the queued commands in order, and returns what to send to the segment in place of
   * one on keys.
   */
  default List<byte[]> rewriteQueued(CommandQueue queue, Command command, List<byte[]> arguments) {
    return arguments;
  }

  /** Whether the client waits for messages, so that the idle timeout does not apply. Any thread. */
  default boolean keepsOpen(Connection connection) {
    return false;
  }

  default void onOpen(Connection connection) {}

  /** The client sent RESET. */
  default void onReset(Connection connection) {}

  /** See {@link Connection#beginLongWait}. */
  default void onLongWait(Connection connection) {}

  /** A blocked client has closed its side of the connection. */
  default void onAbandoned(Connection connection) {}

  /** The node stops or cannot serve the connection, so a wait that it is in must end. */
  default void onSentAway(Connection connection) {}

  /** The node begins a planned stop. Called once for the node, in any thread. */
  default void onDrain() {}

  default void onClose(Connection connection) {}

  default void onWrongPassword(Connection connection, String user) {}
}
