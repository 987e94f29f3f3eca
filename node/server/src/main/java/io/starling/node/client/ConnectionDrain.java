package io.starling.node.client;

import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.spec.Trait;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Chooses when to close a client connection. A server cannot ask most Redis clients to reconnect
 * elsewhere, and a client whose request races with the close cannot know that it was not applied.
 * The connection is therefore closed when the client is least likely to be sending:
 *
 * <ul>
 *   <li>after the reply to a key command, if no further input has arrived. A synchronous client has
 *       nothing in flight then, and loses nothing if it checks the connection before sending;
 *   <li>not after PING, HELLO, CLIENT and the like, which clients use to validate a connection just
 *       before using it;
 *   <li>after {@link #TIMEOUT} if the client is idle or never pauses. Requests already accepted are
 *       still answered.
 * </ul>
 *
 * <p>Used on the connection's event loop.
 */
final class ConnectionDrain {
  /** Longer than all but the rarest callers pause; short beside the time a restart takes. */
  static final Duration TIMEOUT = Duration.ofSeconds(1);

  private long answeredAtBegin = Long.MAX_VALUE;

  /**
   * From now on the connection is to be closed.
   *
   * @param answered how many of its requests have been answered
   */
  void begin(long answered) {
    answeredAtBegin = answered;
  }

  /**
   * Whether this is a good moment, given that every request was answered.
   *
   * @param answered how many those are
   * @param last the latest command; null before the first
   */
  boolean isGoodAfter(long answered, @Nullable Command last) {
    return answered > answeredAtBegin
        && last != null
        && (!(last.scope() instanceof ExecutionScope.ByConnection) || last.has(Trait.EXEC));
  }
}
