package io.starling.node.client.moving;

import io.starling.node.client.connection.Connection;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Connections that move together. That is a single one, except with redis-py, which moves its whole
 * pool when any connection is told to.
 *
 * @param key differs between the groups of a node, and stays the same while one exists
 */
public record ClientGroup(String key, List<Connection> connections) {

  public static List<ClientGroup> of(List<Connection> all) {
    Map<String, List<Connection>> byKey = new LinkedHashMap<>();
    all.forEach(each -> byKey.computeIfAbsent(keyOf(each), _ -> new ArrayList<>()).add(each));
    return byKey.entrySet().stream()
        .map(each -> new ClientGroup(each.getKey(), each.getValue()))
        .toList();
  }

  private static String keyOf(Connection connection) {
    return MaintenanceNotices.areWanted(connection)
            && ClientLibrary.of(connection) == ClientLibrary.REDIS_PY
            && connection.remoteAddress() instanceof InetSocketAddress remote
        ? remote.getHostString() + " " + connection.session().name()
        : Long.toString(connection.id());
  }

  /** Whether it can safely be told where to go. */
  public boolean isNotified() {
    return connections.stream().allMatch(MaintenanceNotices::areSafe);
  }

  /** Whether it would lose something in any move, and so stays until the node stops. */
  public boolean stays() {
    return connections.stream().anyMatch(Connection::hasLastingState);
  }

  /** Whether its client may lose nothing if it drops its connections at a moment of its own. */
  public boolean mayDisconnect() {
    return !stays()
        && connections.stream()
            .noneMatch(each ->
                each.session().hasUsedTransactions()
                    || each.isInTransaction()
                    || each.session().isBlocked());
  }

  /**
   * Those that can be expected to follow MOVING: not of a library that was told to move, and is
   * still here. That is ioredis with Sentinel, which follows its name instead.
   */
  public static Predicate<ClientGroup> followersAmong(List<ClientGroup> groups) {
    Set<String> staying =
        groups.stream()
            .filter(group -> group.connections.stream().allMatch(Connection::isMoving))
            .map(ClientGroup::library)
            .collect(Collectors.toCollection(TreeSet::new));
    return group -> group.isNotified() && !staying.contains(group.library());
  }

  private String library() {
    return connections.getFirst().session().libraryName();
  }

  /** The requests that it has sent; perhaps without the latest. */
  public long requestCount() {
    return connections.stream().mapToLong(Connection::requestCount).sum();
  }
}
