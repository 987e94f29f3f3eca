package io.starling.node.server;

import io.starling.forecast.shed.PastMoves;
import io.starling.node.catalog.Catalog;
import io.starling.node.client.ClientDirectory;
import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.moving.ClientGroup;
import io.starling.node.client.moving.ClientMover;
import io.starling.node.client.moving.ClientMover.Closing;
import io.starling.node.client.sentinel.NamePins;
import io.starling.node.command.reply.Reply;
import io.starling.node.control.Controller;
import io.starling.node.control.clients.ClientBalancer;
import io.starling.node.control.clients.ClientLoad;
import io.starling.node.controlloop.NodeParts;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the {@link ClientBalancer}: counts the clients' requests, and moves the connections and
 * Sentinel names that it chooses. Used in the control thread.
 */
final class ClientShedding {

  private static final Logger LOG = LoggerFactory.getLogger(ClientShedding.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration SPREAD = Duration.ofSeconds(2);

  /** In which all Sentinels learn of a moved name. */
  private static final Duration NAME_DELAY = Duration.ofSeconds(1);

  private final NodeParts parts;
  private final Controller controller;
  private final SentinelService sentinel;
  private final Catalog catalog;
  private final ClientDirectory directory;
  private final ClientMover mover;
  private final ClientBalancer balancer;
  private final Map<String, Long> counted = new HashMap<>();
  private long observedAtNanos = System.nanoTime();

  /** What can move: connections, or else a name. */
  private record Movable(@Nullable ClientGroup group, String name, ClientBalancer.Client load) {}

  ClientShedding(
      NodeParts parts,
      Controller controller,
      SentinelService sentinel,
      Catalog catalog,
      ClientDirectory directory,
      ClientMover mover) {
    this.parts = parts;
    this.controller = controller;
    this.sentinel = sentinel;
    this.catalog = catalog;
    this.directory = directory;
    this.mover = mover;
    this.balancer = new ClientBalancer(parts.disk().nodeId(), controller.balancer().policy());
  }

  void tick(long nowNanos) {
    if (nowNanos - observedAtNanos < INTERVAL.toNanos()) {
      return;
    }
    observedAtNanos = nowNanos;
    Map<NodeId, ClusterNode> eligible = new TreeMap<>();
    sentinel.directory().eligible().forEach(node -> eligible.put(node.id(), node));
    List<ClientLoad> nodes =
        controller.input().statuses().stream()
            .filter(status -> eligible.containsKey(status.nodeId()) && !status.report().warming())
            .filter(status -> !controller.balancer().isPaused())
            .map(ClientLoad::of)
            .toList();
    switch (balancer.observe(nodes, nowNanos)) {
      case NONE -> counted.clear();
      case COUNT -> {
        counted.clear();
        ClientGroup.of(directory.ofAnyKeyPorts())
            .forEach(group -> counted.put(group.key(), group.requestCount()));
      }
      case WAIT -> {}
      case DECIDE -> decide(nodes, eligible, nowNanos);
    }
  }

  private void decide(List<ClientLoad> nodes, Map<NodeId, ClusterNode> eligible, long nowNanos) {
    List<ClientGroup> groups = ClientGroup.of(directory.ofAnyKeyPorts());
    Predicate<ClientGroup> follows = ClientGroup.followersAmong(groups);
    List<Movable> movables = movables(groups, follows);
    long nowMillis = parts.clock().millis();
    SortedMap<Integer, NodeId> targets =
        balancer.decide(
            nodes,
            movables.stream().map(Movable::load).toList(),
            controller.load().servedPerSecond(),
            nowNanos,
            nowMillis);
    List<ClientMover.Order> orders = new ArrayList<>();
    List<NamePins.Pin> pins = new ArrayList<>();
    targets.forEach((index, to) -> {
      Movable movable = movables.get(index);
      ClientGroup group = movable.group();
      if (group == null) {
        pins.add(new NamePins.Pin(movable.name(), to, nowMillis));
      } else {
        orders.add(
            new ClientMover.Order(
                group,
                follows.test(group) ? eligible.get(to) : null,
                closes() ? Closing.WHEN_SAFE : Closing.NEVER));
      }
    });
    if (!targets.isEmpty()) {
      LOG.info(
          "This node's clients overload it; moving {} client(s) and the Sentinel names {}",
          orders.size(),
          pins.stream().map(NamePins.Pin::name).toList());
      var _ = mover.send(orders, Duration.ZERO, SPREAD);
      pin(pins, groups.stream().filter(follows.negate()).toList());
    }
  }

  /** No connection says which name it has used, so all that may have are closed, if any. */
  private void pin(List<NamePins.Pin> pins, List<ClientGroup> groups) {
    if (pins.isEmpty()) {
      return;
    }
    List<ClientMover.Order> closings =
        groups.stream()
            .filter(group -> closes())
            .map(group -> new ClientMover.Order(group, null, Closing.WHEN_SAFE))
            .toList();
    var _ =
        catalog
            .update(current -> List.of(NamePins.in(current).with(pins).toChange()))
            .thenAccept(outcome -> {
              if (outcome.equals(Reply.OK)) {
                var unusedToo = mover.send(closings, NAME_DELAY, SPREAD);
              } else {
                LOG.warn("Could not move Sentinel names: {}", outcome);
              }
            });
  }

  /** The names share equally in the requests of the connections that cannot be told to move. */
  private List<Movable> movables(List<ClientGroup> groups, Predicate<ClientGroup> follows) {
    long[] requests =
        groups.stream()
            .mapToLong(
                group -> Math.max(0, group.requestCount() - counted.getOrDefault(group.key(), 0L)))
            .toArray();
    // The rest comes through the cluster port, or on connections that have ended.
    double all =
        Math.max(
            1,
            Math.max(
                (double) Arrays.stream(requests).sum(),
                controller.load().operationsPerSecond() * ClientBalancer.LASTING.toSeconds()));
    // A client may drop its connections as soon as it hears that its name has moved.
    boolean namesMayMove =
        groups.stream().allMatch(group -> follows.test(group) || group.mayDisconnect());
    List<String> names = namesMayMove ? movableNames() : List.of();
    List<Movable> movables = new ArrayList<>();
    double ofNames = 0;
    for (int i = 0; i < requests.length; i++) {
      if (groups.get(i).stays()) {
        continue;
      }
      if (follows.test(groups.get(i)) || (closes() && names.isEmpty())) {
        movables.add(
            new Movable(
                groups.get(i), "", new ClientBalancer.Client(requests[i] / all, PastMoves.NONE)));
      } else {
        ofNames += requests[i] / all;
      }
    }
    NamePins pins = NamePins.in(catalog.snapshot());
    for (String name : names) {
      PastMoves past =
          pins.of(name).map(pin -> new PastMoves(pin.movedAtMillis(), 1)).orElse(PastMoves.NONE);
      movables.add(
          new Movable(null, name, new ClientBalancer.Client(ofNames / names.size(), past)));
    }
    return movables;
  }

  /** A node's only name may be the default one, which no client uses. */
  private List<String> movableNames() {
    List<String> names = sentinel.directory().namesOf(parts.disk().nodeId());
    boolean used = names.size() > 1 || sentinel.commands().wasUsed();
    return used && parts.disk().level().current() >= FeatureLevel.RESILIENT ? names : List.of();
  }

  private boolean closes() {
    return parts.settings().clientMoves().closesForLoad();
  }
}
