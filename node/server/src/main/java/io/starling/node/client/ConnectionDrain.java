package io.starling.node.client;

import io.starling.node.client.transaction.Transactions;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.spec.Trait;
import java.time.Duration;

/**
 * Chooses when to close a connection whose client should use another node. A client whose request
 * races with the close cannot know that it was not applied. The connection is therefore closed when
 * the client is least likely to be sending:
 *
 * <ul>
 *   <li>after the reply to a key command, if no further input has arrived. A synchronous client has
 *       nothing in flight then, and loses nothing if it checks the connection before sending;
 *   <li>not after PING, HELLO, CLIENT and the like, which clients use to validate a connection just
 *       before using it, and not within a transaction;
 *   <li>after {@link #TIMEOUT} if the client is idle or never pauses. Requests already accepted are
 *       still answered.
 * </ul>
 *
 * <p>A client that was told to move closes the connection itself. Used on the connection's event
 * loop, unless noted.
 */
final class ConnectionDrain {

  /** Longer than all but the rarest callers pause; short beside the time a restart takes. */
  static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** The time that a stop first leaves a client that was told to move. */
  static final Duration MOVE_TIMEOUT = Duration.ofMillis(1_500);

  /** While the node runs on, a transaction may outlast so many timeouts. */
  private static final int TIMEOUTS_MAX = 10;

  private final ClientConnection connection;
  private final ClientPort port;
  private boolean wanted;
  private boolean requested;
  private volatile boolean moving;

  ConnectionDrain(ClientConnection connection, ClientPort port) {
    this.connection = connection;
    this.port = port;
  }

  /** Begins after a delay, for a node that stops. Any thread. */
  void beforeStop(Duration delay) {
    connection.schedule(
        () -> {
          if (moving) {
            connection.schedule(() -> begin(0), MOVE_TIMEOUT);
          } else {
            begin(0);
          }
        },
        delay);
  }

  /** Begins now, for a node that runs on. */
  void begin() {
    if (!wanted) {
      begin(TIMEOUTS_MAX);
      interruptWait();
    }
  }

  private void begin(int furtherTimeouts) {
    wanted = true;
    requested = connection.handle().waitingCount() > 0;
    connection.schedule(() -> closeAfter(furtherTimeouts), TIMEOUT);
    connection.resume();
  }

  private void closeAfter(int furtherTimeouts) {
    if (furtherTimeouts > 0 && isInTransaction()) {
      connection.schedule(() -> closeAfter(furtherTimeouts - 1), TIMEOUT);
    } else {
      close();
    }
  }

  private void close() {
    wanted = true;
    connection.end();
    interruptWait();
    connection.resume();
  }

  private void interruptWait() {
    port.dispatch().extensions().forEach(extension -> extension.onSentAway(connection.handle()));
  }

  boolean hasBegun() {
    return wanted;
  }

  /** The client was told to move. It does so once its requests are answered. */
  void onMoving() {
    moving = true;
  }

  boolean isMoving() {
    return moving;
  }

  /** A request was taken. */
  void onRequest() {
    requested = true;
  }

  /** Most Sentinel clients look for another node only when their connection ends. */
  void onFailure(ErrorCode code) {
    boolean unserved = code == ErrorCode.CLUSTERDOWN || code == ErrorCode.UNKNOWN;
    if (unserved && port.directory().isCutOff() && port.dispatch().mode().servesAnyKey()) {
      // A client that repeats unanswered commands elsewhere would run half of a transaction.
      if (isInTransaction()) {
        begin();
      } else {
        close();
      }
    }
  }

  /** Whether this is a good moment, given that every request was answered. */
  boolean isDue() {
    if (!wanted || !requested) {
      return false;
    }
    Command last = connection.session().lastCommand();
    return last != null
        && (!(last.scope() instanceof ExecutionScope.ByConnection) || last.has(Trait.EXEC))
        && !isInTransaction();
  }

  private boolean isInTransaction() {
    return connection.session().transaction() != null
        || Transactions.watchedKeys(connection.handle()) > 0;
  }
}
