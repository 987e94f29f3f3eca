package io.starling.node.command;

import io.starling.node.command.reply.ErrorCode;

/**
 * Counts the commands that scripts call in one event loop. Counts and log entries are held until
 * the request ends, because it may be evaluated again.
 */
public interface ScriptStatistics {
  ScriptStatistics NONE = new ScriptStatistics() {};

  /** The evaluation of a command begins. Scripts do not nest. */
  default void started() {}

  /** The command that was last started has ended. */
  default void evaluated(Command command, boolean failed) {}

  /** A command was refused before its evaluation. */
  default void rejected(Command command) {}

  /** A script got an error that it did not pass on to its client. */
  default void handled(ErrorCode error) {}

  /** A script writes a line to the node's log. */
  default void print(Runnable write) {
    write.run();
  }

  /** A script causes an entry in the ACL log. */
  default void log(Runnable write) {
    write.run();
  }

  /** The request will be evaluated again: drops what is held. */
  default void discard() {}

  /** The evaluation of a request has ended: records what is held. */
  default void flush() {}
}
