package io.starling.node.client;

import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.netty.util.AttributeMap;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.MoveNotice;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.connection.QueuedDispatch;
import io.starling.node.client.connection.Session;
import io.starling.node.client.io.ClientSocket;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.limits.ConnectionClock;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.TurnBudget;
import io.starling.node.client.pubsub.Subscriber;
import io.starling.node.client.reply.ReplyMode;
import io.starling.node.client.reply.ReplyStream;
import io.starling.node.client.server.ClientStatistics;
import io.starling.node.client.server.CommandCatalogue;
import io.starling.node.client.transaction.Transactions;
import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Offers the parts of a {@link ClientConnection} to its commands. */
record ConnectionHandle(
    ClientConnection connection,
    ClientPort port,
    ClientSocket socket,
    TaskLoop loop,
    ReplyStream replies,
    AttributeMap attributes)
    implements Connection {
  /** Takes a connection off the list at once. Its own loop closes it a little later. */
  private static final AttributeKey<Boolean> KILLED = AttributeKey.valueOf("killed");

  @Override
  public Session session() {
    return connection.session();
  }

  @Override
  public PortMode mode() {
    return port.dispatch().mode();
  }

  @Override
  public ConnectionSettings settings() {
    return port.settings().get();
  }

  @Override
  public ClientStatistics statistics() {
    return port.statistics();
  }

  @Override
  public void flushStatistics() {
    connection.activity().flush();
  }

  @Override
  public void route(Command command, List<byte[]> arguments, ReplyReceiver reply) {
    port.dispatch().route(this, command, arguments, reply);
  }

  @Override
  public void holdUntilAnswered() {
    connection.barrier().hold();
  }

  @Override
  public void whenAllBeforeAreAnswered(Runnable task) {
    connection.barrier().whenAllBeforeAreAnswered(task);
  }

  @Override
  public @Nullable Reply misrouting(List<byte[]> keys, Access access) {
    return port.dispatch().keys().misrouting(keys, access, session());
  }

  @Override
  public QueuedDispatch queued() {
    return port.dispatch().new ForQueued(connection);
  }

  @Override
  public void beginLongWait() {
    port.dispatch().extensions().forEach(extension -> extension.onLongWait(this));
  }

  @Override
  public void setBlocked(boolean blocked) {
    session().setBlocked(blocked);
    statistics().addBlocked(blocked ? 1 : -1);
    replies.suspendWindow(blocked);
    if (blocked) {
      loop.execute(connection::attendBlocked);
    } else {
      clock().heard(nanoTime());
      connection.barrier().restartHeld(nanoTime());
    }
  }

  @Override
  public void push(Reply message) {
    connection.push(message);
  }

  @Override
  public void setReplyMode(ReplyMode mode) {
    replies.setMode(mode);
  }

  @Override
  public boolean isOpen() {
    return socket.isOpen();
  }

  @Override
  public void startMonitor() {
    connection.startMonitor();
  }

  @Override
  public void reset() {
    session().reset(!settings().credentials().required());
    replies.setMode(ReplyMode.ON);
    connection.activity().stopMonitor();
    port.dispatch().extensions().forEach(extension -> extension.onReset(this));
  }

  @Override
  public void end() {
    connection.end();
  }

  @Override
  public void drain() {
    connection.departure().begin();
  }

  @Override
  public void drainUrgently() {
    connection.departure().beginUrgently();
  }

  @Override
  public void move(MoveNotice notice) {
    connection.departure().move(notice);
  }

  @Override
  public boolean isSentAway() {
    return connection.departure().isUrgent();
  }

  @Override
  public boolean isInTransaction() {
    return Transactions.isOpen(this);
  }

  @Override
  public boolean hasLastingState() {
    return Subscriber.of(this) != null
        || isMonitor()
        || session().tracking() != null
        || session().hasOwnGuarantees();
  }

  @Override
  public boolean isMoving() {
    return connection.departure().isMoving();
  }

  @Override
  public long id() {
    return connection.id();
  }

  @Override
  public <T> Attribute<T> attribute(AttributeKey<T> key) {
    return attributes.attr(key);
  }

  @Override
  public void schedule(Runnable task, Duration delay) {
    connection.schedule(task, delay);
  }

  @Override
  public long nanoTime() {
    return port.nanoTime().getAsLong();
  }

  @Override
  public SocketAddress remoteAddress() {
    return socket.remoteAddress();
  }

  @Override
  public SocketAddress localAddress() {
    return socket.localAddress();
  }

  @Override
  public ConnectionClock clock() {
    return connection.clock();
  }

  @Override
  public boolean isMonitor() {
    return connection.activity().isMonitor();
  }

  @Override
  public int waitingCount() {
    return replies.waitingCount();
  }

  @Override
  public Traffic traffic() {
    return new Traffic(
        connection.inputBytes(),
        replies.requestBytes(),
        replies.pendingBytes(),
        replies.sentBytes());
  }

  @Override
  public List<Connection> all() {
    return port.directory().all().stream()
        .map(ClientConnection::handle)
        .filter(other -> other.attribute(KILLED).get() == null)
        .toList();
  }

  @Override
  public void kill(String reason) {
    attributes.attr(KILLED).set(true);
    connection.kill(reason);
  }

  @Override
  public String describe() {
    return ClientList.line(this).stripTrailing();
  }

  @Override
  public void reportWrongPassword(String user) {
    port.dispatch().extensions().forEach(extension -> extension.onWrongPassword(this, user));
  }

  @Override
  public @Nullable Reply recheck(List<byte[]> arguments) {
    Command command = Objects.requireNonNull(CommandCatalogue.resolve(arguments));
    return port.dispatch().refusal(this, command, arguments, /* atExec= */ false);
  }

  @Override
  public TurnBudget.Work work() {
    return connection.work();
  }

  @Override
  public BooleanSupplier lateHold() {
    return connection.barrier().lateHold();
  }

  @Override
  public void stream(byte[] bytes, Consumer<Boolean> sent) {
    connection.end();
    replies.stream(bytes, sent);
  }

  @Override
  public long requestCount() {
    return replies.requestCount();
  }

  @Override
  public boolean isEnding() {
    return connection.isEnding();
  }
}
