package io.starling.node.command.blocking;

/**
 * Names an attempt among those of one node.
 *
 * @param connection not reused, even after a restart
 * @param serial grows with each attempt of the connection
 */
public record AttemptId(long connection, long serial) {
  static final AttemptId NONE = new AttemptId(0, 0);

  /** In the requests of a shared line without members. */
  static final AttemptId NOBODY = new AttemptId(0, -1);
}
