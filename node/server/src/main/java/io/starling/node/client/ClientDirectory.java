package io.starling.node.client;

import io.starling.node.client.connection.Connection;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/** The open connections, in the order of their numbers. Any thread. */
public final class ClientDirectory {

  /** JavaScript and Lua count exactly up to twice this. */
  private static final long FIRST_ID_BOUND = 1L << 52;

  /** The other nodes get at most a thousand connections a second, unless that takes too long. */
  private static final Duration DRAIN_INTERVAL = Duration.ofMillis(1);

  private static final Duration DRAIN_SPREAD_MAX = Duration.ofSeconds(2);

  private final AtomicLong lastId = new AtomicLong();
  private final ConcurrentSkipListMap<Long, ClientConnection> connections =
      new ConcurrentSkipListMap<>();
  private final CompletableFuture<Void> drained = new CompletableFuture<>();
  private volatile boolean draining;
  private volatile boolean cutOff;

  /**
   * Counts from a random number, so that the id of a client of another node names no client here.
   */
  static ClientDirectory withRandomIds(RandomGenerator random) {
    ClientDirectory directory = new ClientDirectory();
    directory.lastId.set(random.nextLong(FIRST_ID_BOUND));
    return directory;
  }

  /** While the node is cut off, a connection whose request fails for that reason is closed. */
  public void setCutOff(boolean isCutOff) {
    cutOff = isCutOff;
  }

  boolean isCutOff() {
    return cutOff;
  }

  /** The open connections of the ports that serve any key. Cluster clients follow the segments. */
  public List<Connection> ofAnyKeyPorts() {
    return all().stream()
        .map(ClientConnection::handle)
        .filter(each -> each.mode().servesAnyKey())
        .toList();
  }

  /** A number that no other connection has or had. */
  long nextId() {
    return lastId.incrementAndGet();
  }

  void add(ClientConnection connection) {
    connections.put(connection.id(), connection);
    if (draining) {
      connection.departure().beforeStop(Duration.ZERO);
    }
  }

  void remove(ClientConnection connection) {
    connections.remove(connection.id(), connection);
    completeIfDrained();
  }

  /** Has every connection closed, each at a good moment; completed when all are gone. */
  CompletableFuture<Void> drain() {
    draining = true;
    List<ClientConnection> open = List.copyOf(all());
    long intervalNanos =
        Math.min(DRAIN_INTERVAL.toNanos(), DRAIN_SPREAD_MAX.toNanos() / Math.max(1, open.size()));
    for (int i = 0; i < open.size(); i++) {
      open.get(i).departure().beforeStop(Duration.ofNanos(i * intervalNanos));
    }
    completeIfDrained();
    return drained;
  }

  /** Whether a connection is in a transaction; perhaps a little out of date. */
  boolean hasOpenTransaction() {
    return all().stream().anyMatch(each -> each.handle().isInTransaction());
  }

  private void completeIfDrained() {
    if (draining && connections.isEmpty()) {
      drained.complete(null);
    }
  }

  /** A view that stays valid while connections come and go. */
  Collection<ClientConnection> all() {
    return connections.values();
  }
}
