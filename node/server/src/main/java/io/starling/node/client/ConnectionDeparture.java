package io.starling.node.client;

import io.starling.node.client.transaction.Transactions;
import io.starling.node.command.reply.ErrorCode;
import java.time.Duration;

/**
 * Closes a connection whose client should use another node: at the moment that {@link
 * ConnectionDrain} chooses, and not within a transaction. A client that was told to move closes the
 * connection itself. Used on the connection's event loop, unless noted.
 */
final class ConnectionDeparture {

  /** The time that a stop first leaves a client that was told to move. */
  static final Duration MOVE_TIMEOUT = Duration.ofMillis(1_500);

  /** While the node runs on, a transaction may outlast so many timeouts. */
  private static final int TIMEOUTS_MAX = 10;

  private final ClientConnection connection;
  private final ClientPort port;
  private final ConnectionDrain drain = new ConnectionDrain();
  private boolean begun;
  private volatile boolean moving;

  ConnectionDeparture(ClientConnection connection, ClientPort port) {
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
    if (!begun) {
      begin(TIMEOUTS_MAX);
      interruptWait();
    }
  }

  private void begin(int furtherTimeouts) {
    begun = true;
    drain.begin(connection.handle().waitingCount() > 0);
    connection.schedule(() -> closeAfter(furtherTimeouts), ConnectionDrain.TIMEOUT);
    connection.resume();
  }

  private void closeAfter(int furtherTimeouts) {
    if (furtherTimeouts > 0 && isInTransaction()) {
      connection.schedule(() -> closeAfter(furtherTimeouts - 1), ConnectionDrain.TIMEOUT);
    } else {
      close();
    }
  }

  private void close() {
    begun = true;
    connection.end();
    interruptWait();
    connection.resume();
  }

  private void interruptWait() {
    port.dispatch().extensions().forEach(extension -> extension.onSentAway(connection.handle()));
  }

  boolean hasBegun() {
    return begun;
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
    drain.onRequest();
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
    return begun && drain.isGoodAfter(connection.session().lastCommand()) && !isInTransaction();
  }

  private boolean isInTransaction() {
    return connection.session().transaction() != null
        || Transactions.watchedKeys(connection.handle()) > 0;
  }
}
