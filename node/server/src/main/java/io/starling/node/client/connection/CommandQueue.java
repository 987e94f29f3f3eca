package io.starling.node.client.connection;

import io.starling.node.command.Command;
import io.starling.node.command.argument.Limits;
import java.util.ArrayList;
import java.util.List;

/** The commands of a connection since MULTI. Other threads may read stale counts. */
public final class CommandQueue {
  public static final int COMMANDS_MAX = 100_000;

  /** A command that has passed its checks. */
  public record Queued(Command command, List<byte[]> arguments) {}

  private final List<Queued> commands = new ArrayList<>();
  private long bytes;
  private boolean failed;

  /** Returns false if the queue is full. A failed queue keeps nothing. */
  public boolean add(Command command, List<byte[]> arguments) {
    if (!failed) {
      commands.add(new Queued(command, arguments));
      bytes += Limits.requestBytes(arguments);
    }
    return commands.size() <= COMMANDS_MAX && bytes <= Limits.REQUEST_BYTES_MAX;
  }

  /** A command was refused: EXEC will abort. */
  public void fail() {
    failed = true;
    commands.clear();
    bytes = 0;
  }

  public boolean hasFailed() {
    return failed;
  }

  public List<Queued> commands() {
    return commands;
  }

  public long bytes() {
    return bytes;
  }
}
