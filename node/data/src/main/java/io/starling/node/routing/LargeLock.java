package io.starling.node.routing;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;

/**
 * A primary's answer to a request that needs a key which a large request holds. Nothing was
 * applied. The request's dispatcher or driver sends it again (docs/design/large-requests.md#locks).
 */
public final class LargeLock {
  public static final Reply REPLY =
      Reply.failure(ErrorCode.TRYAGAIN, "a key is locked by a large request");

  /** What the client gets in the end. */
  public static final Reply TIMED_OUT =
      Reply.failure(
          ErrorCode.TRYAGAIN,
          "a key stayed locked by large requests for longer than lock-timeout; nothing was changed");

  private LargeLock() {}

  public static boolean is(Reply reply) {
    return reply instanceof Reply.Failure && reply.equals(REPLY);
  }
}
