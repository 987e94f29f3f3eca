package io.starling.node.client.connection;

import io.starling.node.command.Command;
import io.starling.node.command.reply.Reply;
import org.jspecify.annotations.Nullable;

/** Tells one connection's client to move. Used in the connection's event loop. */
public interface MoveNotice {

  /** The message, to be written at once; null if the client can no longer follow it safely. */
  @Nullable Reply take();

  /**
   * Whether a command that arrives after the message would begin something that the client drops,
   * without noticing, when it moves.
   */
  boolean wouldLose(Command command);
}
