package io.starling.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.gossip.status.NodeStatus;
import io.starling.node.catalog.Catalog;
import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.pubsub.Broker;
import io.starling.node.client.sentinel.NamePins;
import io.starling.node.client.sentinel.SentinelCommands;
import io.starling.node.client.sentinel.SentinelEvents;
import io.starling.node.client.sentinel.ServiceDirectory;
import io.starling.node.command.Effect;
import io.starling.node.control.Controller;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Feeds the {@link ServiceDirectory}, and announces its switches to this node's subscribers. */
final class SentinelService {

  private static final Logger LOG = LoggerFactory.getLogger(SentinelService.class);

  /** Leases that lapse for less than this, as in a garbage collection, send no client away. */
  private static final Duration LAPSE_MAX = Duration.ofMillis(500);

  private static final byte[] CHANNEL = "+switch-master".getBytes(UTF_8);

  private final NodeParts parts;
  private final Controller controller;
  private final ClusterView cluster;
  private final Broker broker;
  private final Broker ofPort;
  private final ServiceDirectory directory;
  private final SentinelEvents events;
  private volatile NamePins pins = NamePins.NONE;
  private final SentinelCommands commands;
  private volatile boolean hasHadMaster;

  private boolean served;
  private long trustedUntilNanos = System.nanoTime();
  private boolean stopping;

  /**
   * @param ofPort has the channels of the Sentinel port
   */
  SentinelService(
      NodeParts parts,
      Controller controller,
      ClusterView cluster,
      Broker broker,
      Broker ofPort,
      Catalog catalog) {
    this.ofPort = ofPort;
    this.parts = parts;
    this.controller = controller;
    this.cluster = cluster;
    this.broker = broker;
    this.directory = new ServiceDirectory(parts.settings().sentinelNames().names());
    this.events = new SentinelEvents(directory);
    this.commands =
        new SentinelCommands(
            directory, cluster, parts.settings().network().sentinelPorts().sentinel() != 0);
    catalog.watch(snapshot -> pins = NamePins.in(snapshot));
    broker.reserve(this::mayRedirect);
  }

  /** A user who could publish a switch would get the passwords of other clients. */
  private boolean mayRedirect(Effect.Publication publication) {
    return Arrays.equals(publication.channel(), CHANNEL)
        && (commands.wasUsed()
            || parts
                .settings()
                .sentinelNames()
                .names()
                .contains(new String(publication.message(), UTF_8).split(" ", 2)[0]));
  }

  SentinelCommands commands() {
    return commands;
  }

  ServiceDirectory directory() {
    return directory;
  }

  /** Whether there has been a node to name since the start. Any thread. */
  boolean hasHadMaster() {
    return hasHadMaster;
  }

  /** Sends clients elsewhere while this node still serves them. */
  synchronized void announceStop() {
    stopping = true;
    tick();
  }

  synchronized void tick() {
    long now = System.nanoTime();
    List<ClusterNode> nodes = cluster.nodes();
    boolean isolated = !holdsLeases(now) || !reachesHalf(nodes);
    List<ServiceDirectory.Candidate> candidates = new ArrayList<>();
    for (ClusterNode node : nodes) {
      boolean self = node.id().equals(cluster.self());
      if (primariesOf(node) > 0 && !(self && isolated) && !lacksPrimary(node.id())) {
        candidates.add(
            new ServiceDirectory.Candidate(
                node, (self && stopping) || controller.placement().leaveOf(node.id()).isLeaving()));
      }
    }
    List<ServiceDirectory.Switch> switches = directory.update(candidates, pins, now);
    if (!candidates.isEmpty()) {
      hasHadMaster = true;
    }
    switches.forEach(this::announce);
    for (SentinelEvents.Event event : events.of(switches)) {
      ofPort.announce(
          new Effect.Publication(
              event.channel().getBytes(UTF_8),
              event.message().getBytes(UTF_8),
              /* sharded= */ false),
          /* toPatterns= */ true);
    }
  }

  /** Whether a node and a primary both report that the other does not answer. */
  private boolean lacksPrimary(NodeId node) {
    return silentAt(node).stream()
        .anyMatch(
            peer -> parts.configurations().primariesOf(peer) > 0 && silentAt(peer).contains(node));
  }

  private List<NodeId> silentAt(NodeId node) {
    for (NodeStatus status : controller.input().statuses()) {
      if (status.nodeId().equals(node)) {
        return status.report().health().silent();
      }
    }
    return List.of();
  }

  private boolean holdsLeases(long nowNanos) {
    boolean serves =
        parts.loops().all().stream()
            .anyMatch(loop -> loop.snapshot().stream().anyMatch(SegmentSnapshot::serving));
    if (served && !serves) {
      trustedUntilNanos = nowNanos + LAPSE_MAX.toNanos();
    }
    served = serves;
    return serves || nowNanos - trustedUntilNanos < 0;
  }

  /** A segment with a single copy needs no lease, so its primary also serves it when cut off. */
  private boolean reachesHalf(List<ClusterNode> present) {
    return 2 * present.stream().mapToInt(this::primariesOf).sum()
        >= cluster.layout().segmentCount();
  }

  private int primariesOf(ClusterNode node) {
    return parts.configurations().primariesOf(node.id());
  }

  /** Applications that subscribe to {@code *} get no such message where Sentinel is not in use. */
  private void announce(ServiceDirectory.Switch change) {
    if (commands.wasUsed()) {
      LOG.info("+switch-master {}", change.text());
    }
    broker.announce(
        new Effect.Publication(CHANNEL, change.text().getBytes(UTF_8), /* sharded= */ false),
        /* toPatterns= */ commands.wasUsed());
  }
}
