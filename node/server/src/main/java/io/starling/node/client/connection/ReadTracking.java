package io.starling.node.client.connection;

import io.starling.node.command.Command;
import java.util.List;

/** What a connection with CLIENT TRACKING reports. Called in its event loop. */
public interface ReadTracking {
  /** A command is about to run, on its own or in a transaction. */
  void beforeCommand(Command command, List<byte[]> arguments, boolean queued);

  /** The connection commands of a transaction have run, after its other commands. */
  void afterTransaction();

  /** Whether commands may run without {@link #beforeCommand} now. */
  boolean ignoresCommands();

  /** Writes the invalidations that are due. Never called during a dispatch. */
  void deliver();

  /** Its flags in CLIENT LIST. */
  String flags();

  /** The id of the connection that gets its invalidations; 0 for itself. */
  long redirect();
}
