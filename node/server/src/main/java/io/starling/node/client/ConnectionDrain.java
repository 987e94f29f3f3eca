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

  private boolean wanted;
  private boolean requested;

  /**
   * From now on the connection is to be closed.
   *
   * @param underWay whether a reply is still to come
   */
  void begin(boolean underWay) {
    wanted = true;
    requested = underWay;
  }

  /** A request was taken. */
  void onRequest() {
    requested = true;
  }

  /**
   * Whether this is a good moment, given that every request was answered.
   *
   * @param last the latest command; null before the first
   */
  boolean isGoodAfter(@Nullable Command last) {
    return wanted
        && requested
        && last != null
        && (!(last.scope() instanceof ExecutionScope.ByConnection) || last.has(Trait.EXEC));
  }
}
