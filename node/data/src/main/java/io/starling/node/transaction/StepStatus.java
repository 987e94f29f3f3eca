package io.starling.node.transaction;

import io.starling.node.command.reply.Reply;

/** The replies to a step that carry no data. */
public enum StepStatus {
  OK,
  /** Another transaction holds or awaits a key. */
  CONFLICT,
  /** The grant has ended: it timed out, or the epoch changed. */
  LOST,
  COMMITTED,
  ABORTED,
  /** The driver may still commit. */
  PENDING;

  public Reply reply() {
    return new Reply.Status(name());
  }

  public boolean is(Reply reply) {
    return reply instanceof Reply.Status(String text) && text.equals(name());
  }
}
