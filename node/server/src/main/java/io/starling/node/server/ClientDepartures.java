package io.starling.node.server;

import io.starling.forecast.shed.Rendezvous;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.client.ClientDirectory;
import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.moving.ClientGroup;
import io.starling.node.client.moving.ClientMover;
import io.starling.node.client.moving.ClientMover.Closing;
import io.starling.node.client.pubsub.Subscriber;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends clients away from this node when it is cut off or about to leave
 * (docs/design/client-moves.md).
 */
final class ClientDepartures {

  private static final Logger LOG = LoggerFactory.getLogger(ClientDepartures.class);

  /** Three pings. It is over before the first request that met the partition fails. */
  private static final Duration SILENCE = Duration.ofMillis(1_500);

  /** Clients that only wait get no error that would end their connections. */
  private static final Duration WAITERS_AFTER = Duration.ofSeconds(4);

  /** Some come back to this node, until a load balancer has dropped it. */
  private static final Duration WAITERS_AGAIN = Duration.ofSeconds(10);

  /** In which the other nodes hear that this one leaves, and stop naming it. */
  private static final Duration GOSSIP = Duration.ofSeconds(2);

  private static final Duration STOP_INTERVAL = Duration.ofMillis(1);
  private static final Duration STOP_SPREAD_MAX = Duration.ofSeconds(2);

  /** How far this node has sent its clients away since it last meant to stay. */
  private enum Stage {
    NONE,
    NOTIFIED,
    CLOSED
  }

  private final NodeParts parts;
  private final PlacementReconciler placement;
  private final ClusterView cluster;
  private final ClientDirectory directory;
  private final ClientMover mover;
  private Stage stage = Stage.NONE;
  private @Nullable Long sweepAtNanos;
  private boolean warned;
  private boolean stopping;

  ClientDepartures(
      NodeParts parts,
      PlacementReconciler placement,
      ClusterView cluster,
      ClientDirectory directory,
      ClientMover mover) {
    this.parts = parts;
    this.placement = placement;
    this.cluster = cluster;
    this.directory = directory;
    this.mover = mover;
  }

  synchronized void tick(long nowNanos) {
    followPartition(nowNanos);
    Stage wanted = wantedStage();
    if (wanted == Stage.NONE) {
      stage = wanted;
    } else if (wanted.compareTo(stage) > 0 && !stopping && !targets().isEmpty()) {
      stage = wanted;
      List<ClientMover.Order> orders =
          orders(wanted == Stage.CLOSED ? Closing.WHEN_SAFE : Closing.NEVER);
      if (!orders.isEmpty()) {
        LOG.info("Sending {} client(s) to other nodes before this one leaves", orders.size());
      }
      var _ = mover.send(orders, GOSSIP, parts.settings().balance().evacuation());
    }
  }

  /**
   * An operator's drain has no deadline, and an ailment may pass in seconds, so neither is worth a
   * closed connection.
   */
  private Stage wantedStage() {
    NodeLifecycle own = placement.own();
    if (placement.isInMaintenance() || own == NodeLifecycle.AILS) {
      return Stage.CLOSED;
    }
    return own.drains() ? Stage.NOTIFIED : Stage.NONE;
  }

  /** Has the clients that asked for it told to move, each as soon as that is safe. */
  void beforeStop(long deadlineNanos) {
    CompletableFuture<Void> told;
    synchronized (this) {
      stopping = true;
      List<ClientMover.Order> orders = orders(Closing.NEVER);
      long steps = Math.min(orders.size(), STOP_SPREAD_MAX.dividedBy(STOP_INTERVAL));
      told = mover.send(orders, Duration.ZERO, STOP_INTERVAL.multipliedBy(steps));
    }
    long nanos =
        Math.min(STOP_SPREAD_MAX.plusSeconds(1).toNanos(), deadlineNanos - System.nanoTime());
    told.completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS).join();
  }

  private List<ClientMover.Order> orders(Closing closing) {
    List<ClusterNode> targets = targets();
    return ClientGroup.of(directory.ofAnyKeyPorts()).stream()
        .filter(group -> !targets.isEmpty() && (stopping || !group.stays()))
        .filter(group -> closing != Closing.NEVER || group.isNotified())
        .map(group -> new ClientMover.Order(group, choose(group, targets), closing))
        .toList();
  }

  /** The nodes that stay and serve; those of this zone if there are any. */
  private List<ClusterNode> targets() {
    List<ClusterNode> serving =
        cluster.nodes().stream()
            .filter(node -> !node.id().equals(cluster.self()))
            .filter(node -> !placement.leaveOf(node.id()).isLeaving() && answers(node.id()))
            .filter(node -> parts.configurations().primariesOf(node.id()) > 0)
            .toList();
    String zone = parts.settings().network().zone();
    List<ClusterNode> near = serving.stream().filter(node -> node.zone().equals(zone)).toList();
    return near.isEmpty() ? serving : near;
  }

  private static ClusterNode choose(ClientGroup group, List<ClusterNode> targets) {
    List<NodeId> ids = targets.stream().map(ClusterNode::id).toList();
    return targets.get(
        ids.indexOf(Rendezvous.ranked(group.key().hashCode(), ids, NodeId::low).getFirst()));
  }

  private void followPartition(long nowNanos) {
    boolean cutOff = isCutOff();
    directory.setCutOff(cutOff);
    if (!cutOff) {
      sweepAtNanos = null;
      warned = false;
    } else if (sweepAtNanos == null) {
      sweepAtNanos = nowNanos + WAITERS_AFTER.toNanos();
    } else if (nowNanos - sweepAtNanos >= 0) {
      if (!warned) {
        LOG.warn(
            "This node reaches less than half of the segments; closing the connections that it cannot serve");
      }
      warned = true;
      sweepAtNanos = nowNanos + WAITERS_AGAIN.toNanos();
      var _ = mover.send(waiters(), Duration.ZERO, Duration.ofSeconds(1));
    }
  }

  private List<ClientMover.Order> waiters() {
    return ClientGroup.of(
            directory.ofAnyKeyPorts().stream()
                .filter(each -> each.session().isBlocked() || Subscriber.of(each) != null)
                .toList())
        .stream()
        .map(group -> new ClientMover.Order(group, null, Closing.URGENT))
        .toList();
  }

  /** Whether less than half of the segments are served here, or led by a node that answers. */
  private boolean isCutOff() {
    long reached =
        parts.liveNodes().stream()
            .filter(node -> !node.equals(cluster.self()) && answers(node))
            .mapToLong(parts.configurations()::primariesOf)
            .sum();
    int all = cluster.layout().segmentCount();
    return 2 * reached < all && 2 * (reached + servedHere()) < all;
  }

  private long servedHere() {
    return parts.loops().all().stream()
        .flatMap(loop -> loop.snapshot().stream())
        .filter(SegmentSnapshot::serving)
        .count();
  }

  /** Earlier releases answer no pings, so below their level only gossip tells. */
  private boolean answers(NodeId node) {
    return parts.disk().level().current() < FeatureLevel.RESILIENT
        || parts.pings().hasAnswered(node, SILENCE, parts.clock().ownNow().monotonicNanos());
  }
}
