package io.starling.node.client.moving;

import io.starling.node.client.connection.Connection;
import io.starling.node.command.Command;
import io.starling.node.command.spec.Trait;

/** How a library follows MOVING, as far as that decides when the message is safe. */
enum ClientLibrary {
  /** Reconnects as soon as no reply is due, and repeats only unanswered commands. */
  LETTUCE,

  /**
   * Reconnects each connection of its pool when the application has released it, and shortens their
   * socket timeouts.
   */
  REDIS_PY,

  /** Swaps in a socket that has only the configured state. Writes MULTI to EXEC as one piece. */
  NODE_REDIS,

  /** Replaces the deadline of any blocking command that follows the move by ten seconds. */
  GO_REDIS,

  /** Is assumed to keep nothing. */
  OTHER;

  /** By CLIENT SETINFO LIB-NAME, to which frameworks append their own. Any thread. */
  static ClientLibrary of(Connection connection) {
    String name = connection.session().libraryName();
    if (name.startsWith("Lettuce")) {
      return LETTUCE;
    }
    if (name.startsWith("redis-py")) {
      return REDIS_PY;
    }
    if (name.startsWith("node-redis")) {
      return NODE_REDIS;
    }
    return name.startsWith("go-redis") ? GO_REDIS : OTHER;
  }

  /** Whether a move restores all that the library restores after a lost connection. */
  boolean reconnectsAsUsual() {
    return this == LETTUCE || this == REDIS_PY;
  }

  /** Whether what this command begins is lost, if the client sent it before it read MOVING. */
  boolean loses(Command command) {
    if (this == REDIS_PY) {
      return false;
    }
    boolean subscribes = command.has(Trait.IRREGULAR_REPLIES);
    return command.has(Trait.WATCH)
        || (command.has(Trait.MULTI) && this != NODE_REDIS)
        || ((subscribes || command.has(Trait.SELECT)) && !reconnectsAsUsual());
  }
}
