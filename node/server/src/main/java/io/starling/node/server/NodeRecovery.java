package io.starling.node.server;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.actions.LoopCalls;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import io.starling.node.admin.RecoveryApi;
import io.starling.node.cluster.LostSegments;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.platform.Threads;
import io.starling.node.recovery.Reassignment;
import io.starling.node.recovery.SegmentList;
import io.starling.node.recovery.Survey;
import io.starling.node.replication.Replica;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's side of recovery: answers {@code starling recover} and spreads what was lost. */
final class NodeRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(NodeRecovery.class);

  /**
   * Time for a node that has just started to find its peers; before that, all of them look lost.
   */
  private static final long SETTLE_NANOS = Duration.ofSeconds(3).toNanos();

  private final NodeId self;
  private final RemovalRegistry removed;
  private final LostSegments lost;
  private final NodeLoops loops;
  private final Supplier<List<NodeId>> present;
  private List<NodeId> excused = List.of();
  private long rounds;
  private long firstRoundNanos;
  private boolean stopping;
  private volatile boolean settled;

  NodeRecovery(
      NodeId self,
      RemovalRegistry removed,
      PeerTransport transport,
      NodeLoops loops,
      Supplier<List<NodeId>> present) {
    this.self = self;
    this.removed = removed;
    this.lost = new LostSegments(transport);
    this.loops = loops;
    this.present = present;
  }

  /** The segments that have lost all their copies; for any thread. */
  SortedSet<Integer> lostSegments() {
    return lost.all();
  }

  /**
   * Runs a round in the control thread, a few times a second.
   *
   * @param stop runs once, in a thread of its own, if this node turns out to be removed
   */
  void run(PlacementReconciler reconciler, Runnable stop) {
    long now = System.nanoTime();
    if (rounds++ == 0) {
      firstRoundNanos = now;
    }
    settled = now - firstRoundNanos >= SETTLE_NANOS;
    if (removed.isSelfRemoved() && !stopping) {
      stopping = true;
      Threads.daemon("starling-stop").newThread(stop).start();
    }
    List<NodeId> peers = present.get().stream().filter(node -> !node.equals(self)).toList();
    if (!peers.isEmpty()) {
      removed.sendTo(peers.get(Math.floorMod(rounds, peers.size())));
    }
    lost.publish(ownLostSegments(), peers);
    stopWaitingFor(removed.durable(), reconciler, now);
  }

  private List<Integer> ownLostSegments() {
    return loops.all().stream()
        .flatMap(loop -> loop.snapshot().stream())
        .filter(SegmentSnapshot::lost)
        .map(segment -> segment.configuration().segment())
        .toList();
  }

  /** Segments that kept their majority open without removed members and replace them at once. */
  private void stopWaitingFor(List<NodeId> nodes, PlacementReconciler reconciler, long nowNanos) {
    nodes.forEach(node -> reconciler.forget(node, nowNanos));
    if (!nodes.equals(excused)) {
      excused = nodes;
      for (NodeLoop loop : loops.all()) {
        loop.run(() -> nodes.forEach(node -> loop.acceptLoss(node, OptionalInt.empty())));
      }
    }
  }

  /** The admin actions, by name. */
  Map<String, AdminAction> actions(IntSupplier segmentCount) {
    return Map.of(
        RecoveryApi.SURVEY,
        parameters -> survey(segmentCount.getAsInt()),
        RecoveryApi.REMOVE,
        parsing(RecoveryApi::readRemoval, this::remove),
        RecoveryApi.REASSIGN,
        parsing(RecoveryApi::readOrders, this::reassign));
  }

  private static <T> AdminAction parsing(
      Function<Map<String, String>, T> parser, Function<T, Outcome> action) {
    return parameters -> {
      try {
        return action.apply(parser.apply(parameters));
      } catch (IllegalArgumentException malformed) {
        return new Refused(String.valueOf(malformed.getMessage()));
      }
    };
  }

  /** The loops are read last, when they have handled all that the removed nodes had sent. */
  private Outcome survey(int segmentCount) {
    Survey survey =
        new Survey(
            self,
            settled,
            present.get(),
            removed.durable(),
            segmentCount,
            LoopCalls.onReplicas(loops, Survey.Segment::of));
    return new Done(RecoveryApi.writeSurvey(survey));
  }

  private Outcome remove(List<NodeId> nodes) {
    for (NodeId node : nodes) {
      if (node.equals(self) || (present.get().contains(node) && !removed.contains(node))) {
        return new Refused("node " + node + " is alive");
      }
    }
    if (!settled) {
      return new Refused("this node has just started and does not yet know which nodes are alive");
    }
    removed.add(nodes);
    return new Done("removing nodes " + nodes);
  }

  private Outcome reassign(List<Reassignment> orders) {
    TreeMap<Integer, Reassignment> bySegment = new TreeMap<>();
    for (Reassignment order : orders) {
      if (!present.get().contains(order.primary())) {
        return new Refused("node " + order.primary() + " is not alive");
      }
      bySegment.put(order.segment(), order);
    }
    List<Integer> forced =
        LoopCalls.onReplicas(loops, replica -> force(replica, bySegment.get(replica.segment())))
            .stream()
            .flatMap(Optional::stream)
            .toList();
    if (forced.isEmpty()) {
      return new Done("no segment was reassigned");
    }
    LOG.warn("An operator forced new configurations on {}", SegmentList.of(forced));
    return new Done("reassigned " + SegmentList.of(forced));
  }

  private Optional<Integer> force(Replica replica, @Nullable Reassignment order) {
    Optional<Configuration> next =
        order == null
            ? Optional.empty()
            : order.applyTo(replica.configuration(), removed.durable());
    next.ifPresent(loops::learn);
    return next.map(Configuration::segment);
  }
}
