package io.starling.node.client;

import io.starling.node.client.connection.MoveNotice;
import io.starling.node.command.Command;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends a connection's client to another node, with a notice or by closing the connection. Both
 * wait until the client has nothing to lose (docs/design/client-moves.md). Used on the connection's
 * event loop, unless noted.
 */
final class ConnectionDeparture {

  /** A notice waits so long for a reply to travel with, which no request can cross. */
  private static final Duration NOTICE_DELAY_MAX = Duration.ofMillis(250);

  /** An unsent notice is dropped after this, since the node that it names may have left. */
  private static final Duration NOTICE_LIFETIME = Duration.ofSeconds(15);

  /** In which a client that was told to move closes the connection itself. */
  private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(2);

  private final ClientConnection connection;
  private final ClientPort port;
  private final ConnectionDrain drain = new ConnectionDrain();

  /** Whether a notice or a close was ever asked for. Until then, requests need no attention. */
  private boolean active;

  private volatile @Nullable MoveNotice unsent;
  private volatile @Nullable MoveNotice sent;
  private boolean noticeOverdue;
  private boolean awaitsClient;

  /** A client that is still connected long after a notice has ignored it. */
  private boolean mayBeCrossed;

  private boolean closeWanted;
  private boolean closeOverdue;

  /** The node stops or cannot serve, so only a transaction is waited for. */
  private boolean urgent;

  ConnectionDeparture(ClientConnection connection, ClientPort port) {
    this.connection = connection;
    this.port = port;
  }

  /** Sends the notice at the next safe moment, in place of any that is still unsent. */
  void move(MoveNotice notice) {
    active = true;
    unsent = notice;
    noticeOverdue = false;
    later(NOTICE_DELAY_MAX, () -> noticeOverdue |= notice.equals(unsent));
    later(NOTICE_LIFETIME, () -> unsent = notice.equals(unsent) ? null : unsent);
  }

  /** Closes the connection at the next safe moment. */
  void begin() {
    if (!closeWanted) {
      active = true;
      closeWanted = true;
      drain.begin(connection.handle().requestCount() - connection.handle().waitingCount());
      later(ConnectionDrain.TIMEOUT, () -> closeOverdue = true);
    }
  }

  /** Ends a blocking command, and closes the connection as soon as it is in no transaction. */
  void beginUrgently() {
    urgent = true;
    begin();
    port.dispatch().extensions().forEach(extension -> extension.onSentAway(connection.handle()));
    connection.resume();
  }

  /** Begins after a delay, for a node that stops. Any thread. */
  void beforeStop(Duration delay) {
    connection.schedule(this::beginUrgently, delay);
  }

  private void later(Duration delay, Runnable change) {
    connection.schedule(
        () -> {
          change.run();
          connection.resume();
        },
        delay);
  }

  boolean isActive() {
    return active;
  }

  boolean isUrgent() {
    return urgent;
  }

  /** Any thread. */
  boolean isMoving() {
    return unsent != null || sent != null;
  }

  /** Most Sentinel clients look for another node only when their connection ends. */
  void onFailure(ErrorCode code) {
    boolean unserved = code == ErrorCode.CLUSTERDOWN || code == ErrorCode.UNKNOWN;
    if (unserved && port.directory().isCutOff() && port.dispatch().mode().servesAnyKey()) {
      if (!connection.handle().isInTransaction()) {
        connection.end();
      }
      beginUrgently();
    }
  }

  /**
   * Ends the connection instead of taking this request, if that is due or the request would be lost
   * in a move. The client then repeats it on its next connection, or reports an error.
   */
  boolean endsBefore(List<byte[]> request) {
    advance(/* quiet= */ false);
    MoveNotice notice = sent;
    if (notice != null && mayBeCrossed && !connection.handle().isInTransaction()) {
      Command command = CommandTable.find(request.getFirst());
      if (command != null && notice.wouldLose(command)) {
        connection.end();
      }
    }
    return connection.isEnding();
  }

  /**
   * Sends the notice or ends the connection, if that is safe and due.
   *
   * @param quiet whether every request that has arrived is answered
   */
  void advance(boolean quiet) {
    if (connection.isEnding() || !mayLeave()) {
      return;
    }
    MoveNotice notice = unsent;
    if (notice != null && (quiet || noticeOverdue)) {
      send(notice);
    }
    if (closeWanted && unsent == null && !awaitsClient && (closeOverdue || (quiet && isGood()))) {
      connection.end();
    }
  }

  private boolean isGood() {
    return drain.isGoodAfter(
        connection.handle().requestCount(), connection.session().lastCommand());
  }

  private void send(MoveNotice notice) {
    Reply message = notice.take();
    if (message != null) {
      sent = notice;
      awaitsClient = true;
      connection.push(message);
      later(MOVE_TIMEOUT, () -> awaitsClient &= !notice.equals(sent));
      mayBeCrossed = true;
      later(NOTICE_LIFETIME, () -> mayBeCrossed &= !notice.equals(sent));
    }
    unsent = null;
  }

  /** A blocking command keeps the barrier closed from its start to its reply. */
  private boolean mayLeave() {
    return !connection.handle().isInTransaction()
        && connection.barrier().isOpen()
        && (urgent || !connection.handle().hasLastingState());
  }
}
