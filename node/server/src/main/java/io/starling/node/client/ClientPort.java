package io.starling.node.client;

import io.starling.node.client.connection.Session;
import io.starling.node.client.io.ClientSocket;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.server.ClientStatistics;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What the connections of one port share. Any thread.
 *
 * @param background runs work that would hold up an event loop
 * @param nanoTime a monotonic clock
 */
public record ClientPort(
    CommandDispatch dispatch,
    Supplier<ConnectionSettings> settings,
    ClientStatistics statistics,
    ClientDirectory directory,
    MemoryBudget memory,
    Executor background,
    LongSupplier nanoTime) {
  private static final long POLL_NANOS = Duration.ofMillis(5).toNanos();

  /** Opens a connection, in its loop, that {@link ClientStatistics#connect} has counted. */
  public ClientConnection open(ClientSocket socket, ClientLoop loop) {
    ClientConnection connection = new ClientConnection(this, socket, loop);
    dispatch.extensions().forEach(extension -> extension.onOpen(connection.handle()));
    directory.add(connection);
    return connection;
  }

  /** The socket of a connection has closed. */
  public void closed(ClientConnection connection) {
    directory.remove(connection);
    statistics.disconnect();
    connection.release();
    dispatch.extensions().forEach(extension -> extension.onClose(connection.handle()));
  }

  Session newSession(long id, ClientLoop loop) {
    Executor later = task -> loop.tasks.schedule(task, POLL_NANOS);
    return new Session(
        id,
        settings.get(),
        dispatch.newOrder(loop.tasks),
        loop.metrics.chains(),
        later,
        nanoTime.getAsLong());
  }
}
