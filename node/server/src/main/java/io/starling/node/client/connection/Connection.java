package io.starling.node.client.connection;

import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.limits.ConnectionClock;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.TurnBudget;
import io.starling.node.client.reply.ReplyMode;
import io.starling.node.client.server.ClientStatistics;
import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.FailedWrites;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client connection as its commands see it. Used in its event loop unless noted. */
public interface Connection {
  Session session();

  PortMode mode();

  /** Those in force now. */
  ConnectionSettings settings();

  /** Of the whole node. */
  ClientStatistics statistics();

  /** Records the answered commands now, without waiting for their replies to be sent. */
  void flushStatistics();

  /** Sends a command to the segment of its keys, by the rules of this port. */
  void route(Command command, List<byte[]> arguments, ReplyReceiver reply);

  /** Takes no requests until the one being dispatched is answered: nothing overtakes it. */
  void holdUntilAnswered();

  /** Does the same later for the request being dispatched; false if another was taken meanwhile. */
  BooleanSupplier lateHold();

  /** Runs this when all earlier requests are answered. Call {@link #holdUntilAnswered} first. */
  void whenAllBeforeAreAnswered(Runnable task);

  /**
   * Holds the request being dispatched, and starts its write when all earlier ones are answered.
   * After a {@linkplain FailedWrites lost write} it is refused instead.
   */
  default void writeAfterAllBefore(ReplyReceiver reply, Runnable write) {
    holdUntilAnswered();
    whenAllBeforeAreAnswered(() -> {
      if (session().router().losses().any()) {
        reply.receive(FailedWrites.REFUSAL);
      } else {
        write.run();
      }
    });
  }

  /** The same if the command may write; a read runs in any case. */
  default void runAfterAllBefore(@Nullable Command command, ReplyReceiver reply, Runnable task) {
    if (command != null && command.is(CommandFlag.READONLY)) {
      holdUntilAnswered();
      whenAllBeforeAreAnswered(task);
    } else {
      writeAfterAllBefore(reply, task);
    }
  }

  /** The CROSSSLOT or MOVED error for an undivided request on these keys; null if there is none. */
  @Nullable Reply misrouting(List<byte[]> keys, Access access);

  QueuedDispatch queued();

  /** Where checks charge their work. Shared by the connections of the loop. */
  TurnBudget.Work work();

  /** The held request begins or ends a wait, which counts as neither latency nor idle time. */
  void setBlocked(boolean blocked);

  /** A blocking command or a subscription begins, in which the client may hear nothing for long. */
  void beginLongWait();

  void startMonitor();

  /** Checks a dispatched request again after it has waited; returns the error or null. */
  @Nullable Reply recheck(List<byte[]> arguments);

  /** Its line in CLIENT LIST. */
  String describe();

  /** Tells the extensions of a failed login. */
  void reportWrongPassword(String user);

  /** Writes a message now, ahead of the replies that are still to come. */
  void push(Reply message);

  /**
   * Sends bytes in place of the reply to the held request, which becomes the connection's last. All
   * earlier requests must be answered.
   *
   * @param sent is told whether the socket took them
   */
  void stream(byte[] bytes, Consumer<Boolean> sent);

  /** How many requests it has taken, with the one being dispatched. */
  long requestCount();

  /** Whether it is closed, or will be after its last reply. */
  boolean isEnding();

  void setReplyMode(ReplyMode mode);

  /** Returns to the state of a new connection. */
  void reset();

  /** Takes no more requests; the connection is closed when all replies were given. */
  void end();

  /**
   * Closes the connection when its client has nothing to lose, so that it may choose another node.
   */
  void drain();

  /** The same on a node that cannot serve it: waits only for the end of a transaction. */
  void drainUrgently();

  /** Tells the client to move, when it has nothing to lose. The client closes the connection. */
  void move(MoveNotice notice);

  /** Whether it is being drained urgently, so that no request may begin to wait. */
  boolean isSentAway();

  // From any thread.

  long id();

  /** Whether its client was told to move, or is about to be. */
  boolean isMoving();

  /** Whether it is after WATCH or MULTI; exact in the event loop only. */
  boolean isInTransaction();

  /**
   * Whether a new connection would miss messages or act differently: this one subscribes, tracks
   * keys, monitors, or has chosen its levels or ordering. Exact in the event loop only.
   */
  boolean hasLastingState();

  /** Where an extension keeps its state for this connection. */
  <T> Attribute<T> attribute(AttributeKey<T> key);

  TaskLoop loop();

  void schedule(Runnable task, Duration delay);

  long nanoTime();

  SocketAddress remoteAddress();

  SocketAddress localAddress();

  ConnectionClock clock();

  boolean isOpen();

  boolean isMonitor();

  /** Replies that are to come; exact in the event loop only. */
  int waitingCount();

  /**
   * @param inputBytes received, but not yet a whole request that was taken
   * @param argumentBytes of the requests that await their replies
   * @param outputBytes that the client has not taken yet
   * @param sentBytes so far
   */
  record Traffic(long inputBytes, long argumentBytes, long outputBytes, long sentBytes) {}

  /** Exact in the event loop only. */
  Traffic traffic();

  /** The open connections of the node, in the order of their ids. */
  List<Connection> all();

  /** Closes the connection without regard to replies. */
  void kill(String reason);
}
