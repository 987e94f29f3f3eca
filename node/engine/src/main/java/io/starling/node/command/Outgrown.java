package io.starling.node.command;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;

/**
 * Ends an evaluation that is too large for an event loop. It has changed nothing, and runs again as
 * a large request (docs/design/large-requests.md). Clients never see this reply.
 */
public final class Outgrown {
  private static final String TEXT = "the request is too large for one turn; nothing was changed";

  public static final Reply REPLY = Reply.failure(ErrorCode.TRYAGAIN, TEXT);

  private Outgrown() {}

  public static LimitExceededException exception() {
    return new LimitExceededException(ErrorCode.TRYAGAIN, TEXT);
  }

  public static boolean is(Reply reply) {
    return reply instanceof Reply.Failure && reply.equals(REPLY);
  }
}
