package io.starling.node.client.moving;

import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.connection.Connection;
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

  /**
   * @param to null to close the connections
   * @param mayClose whether a connection that cannot be told to move is closed
   */
  public record Order(ClientGroup group, @Nullable ClusterNode to, boolean mayClose) {}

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
      Duration due = delay.plus(period.multipliedBy(i).dividedBy(orders.size()));
      for (Connection connection : order.group().connections()) {
        done.add(
            CompletableFuture.runAsync(
                () -> carryOut(order, connection, sequence),
                task -> connection.schedule(task, due)));
      }
    }
    return CompletableFuture.allOf(done.toArray(CompletableFuture<?>[]::new));
  }

  private void carryOut(Order order, Connection connection, long sequence) {
    if (connection.isEnding()) {
      return;
    }
    ClusterNode to = order.to();
    if (to != null && MaintenanceNotices.send(connection, sequence, to)) {
      notified.increment();
      if (order.mayClose()) {
        // Some clients ask for the message and then wait for the close, as ioredis does with
        // Sentinel.
        connection.schedule(() -> close(connection), MaintenanceNotices.VALIDITY);
      }
    } else if (order.mayClose()) {
      close(connection);
    }
  }

  private void close(Connection connection) {
    if (!connection.isEnding()) {
      closed.increment();
      connection.drain();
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
