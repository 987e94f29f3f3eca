package io.starling.node.client.moving;

import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.MoveNotice;
import io.starling.node.command.Command;
import io.starling.node.command.reply.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Sends clients away one after the other, so that no node gets all their handshakes at once. */
public final class ClientMover {

  private final AtomicLong lastSequence;
  private final LongAdder notified = new LongAdder();
  private final LongAdder closed = new LongAdder();

  /** What happens to a connection that cannot be told to move, or does not follow. */
  public enum Closing {
    NEVER,

    /** It is closed when its client has nothing to lose. */
    WHEN_SAFE,

    /** The node cannot serve it, so only a transaction is waited for. */
    URGENT
  }

  /**
   * @param to null to close the connections
   */
  public record Order(ClientGroup group, @Nullable ClusterNode to, Closing closing) {}

  /**
   * @param firstSequence differs between nodes, since redis-py ignores a number that it has seen
   */
  public ClientMover(int firstSequence) {
    this.lastSequence = new AtomicLong(firstSequence);
  }

  /** Carries out orders at even intervals within a period that begins after a delay. */
  public CompletableFuture<Void> send(List<Order> orders, Duration delay, Duration period) {
    long sequence = lastSequence.incrementAndGet();
    List<CompletableFuture<Void>> done = new ArrayList<>();
    for (int i = 0; i < orders.size(); i++) {
      Order order = orders.get(i);
      ClusterNode to = order.group().isNotified() ? order.to() : null;
      Duration due = delay.plus(period.multipliedBy(i).dividedBy(orders.size()));
      for (Connection connection : order.group().connections()) {
        done.add(
            CompletableFuture.runAsync(
                () -> carryOut(order, to, connection, sequence),
                task -> connection.schedule(task, due)));
      }
    }
    return CompletableFuture.allOf(done.toArray(CompletableFuture<?>[]::new));
  }

  private void carryOut(
      Order order, @Nullable ClusterNode to, Connection connection, long sequence) {
    if (connection.isEnding()) {
      return;
    }
    Reply message = to == null ? null : MaintenanceNotices.message(connection, sequence, to);
    if (message == null) {
      close(connection, order.closing());
      return;
    }
    connection.move(new Notice(order.group(), ClientLibrary.of(connection), message));
    // Some clients ask for the message and then wait for the close, as ioredis does with Sentinel.
    connection.schedule(() -> close(connection, order.closing()), MaintenanceNotices.VALIDITY);
  }

  private void close(Connection connection, Closing closing) {
    if (closing == Closing.NEVER || connection.isEnding()) {
      return;
    }
    closed.increment();
    if (closing == Closing.URGENT) {
      connection.drainUrgently();
    } else {
      connection.drain();
    }
  }

  private final class Notice implements MoveNotice {
    private final ClientGroup group;
    private final ClientLibrary library;
    private final Reply message;

    Notice(ClientGroup group, ClientLibrary library, Reply message) {
      this.group = group;
      this.library = library;
      this.message = message;
    }

    @Override
    public @Nullable Reply take() {
      if (!group.isNotified()) {
        return null;
      }
      notified.increment();
      return message;
    }

    @Override
    public boolean wouldLose(Command command) {
      return library.loses(command);
    }
  }

  /** Connections that were told to move. */
  public long notifiedCount() {
    return notified.sum();
  }

  /** Connections that were closed so that they would move, other than at a stop. */
  public long closedCount() {
    return closed.sum();
  }
}
