package io.starling.node.server;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.admin.Readiness;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.disk.DataDisk;
import io.starling.storage.id.NodeId;
import io.starling.storage.metadata.MetadataStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node unready while its cluster is being founded and, if it joined empty, until it holds
 * the missing copies that placement assigns to it. Otherwise an orchestrator could stop the next
 * node and take a majority away.
 *
 * <p>The wait survives a restart. Once over it never begins again, so later under-replication does
 * not affect readiness. {@link #tick} runs on the control thread.
 */
final class InitialReplication implements Readiness {
  private static final Logger LOG = LoggerFactory.getLogger(InitialReplication.class);

  /** Not empty from the join until the wait is over. */
  private static final String JOINED_EMPTY = "joined-empty";

  private static final String UNDECIDED = "this node is checking for missing copies";
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);
  private static final Duration WARM_UP_MAX = Duration.ofSeconds(30);

  private final NodeParts parts;
  private final PlacementReconciler placement;
  private final boolean joinedEmpty;
  private final long startNanos = System.nanoTime();
  private long logAtNanos = startNanos;
  private volatile List<String> obstacles;

  InitialReplication(NodeParts parts, PlacementReconciler placement) {
    this.parts = parts;
    this.placement = placement;
    byte[] mark = parts.disk().metadata().get(JOINED_EMPTY);
    this.joinedEmpty = mark != null && mark.length > 0;
    this.obstacles = List.of(UNDECIDED);
  }

  /** Call this before the node stores that it belongs to a cluster. */
  static void markJoined(MetadataStore metadata) {
    long _ = metadata.put(JOINED_EMPTY, new byte[] {1});
    metadata.sync();
  }

  @Override
  public List<String> obstacles() {
    return obstacles;
  }

  void tick(long nowNanos) {
    if (obstacles.isEmpty()) {
      return;
    }
    // In this order: once the missing copies are known, so are all segments that are founding.
    Optional<String> missing =
        joinedEmpty ? missingCopies(nowNanos).or(() -> warmingUp(nowNanos)) : Optional.empty();
    obstacles = founding().or(() -> missing).stream().toList();
    if (obstacles.isEmpty()) {
      clearMark();
    } else if (!obstacles.contains(UNDECIDED) && nowNanos - logAtNanos >= 0) {
      LOG.info("Not ready: {}", obstacles.getFirst());
      logAtNanos = nowNanos + LOG_INTERVAL.toNanos();
    }
  }

  private Optional<String> founding() {
    List<Configuration> founding = parts.configurations().founding();
    if (founding.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "the cluster is forming: %d segments accept no writes until they have %d copies (nodes present: %d)"
            .formatted(
                founding.size(), founding.getFirst().foundingCopies(), parts.liveNodes().size()));
  }

  private Optional<String> missingCopies(long nowNanos) {
    Optional<List<Integer>> missing =
        placement.missingCopies(parts.metadata().replicas(), nowNanos);
    return missing.isEmpty()
        ? Optional.of(UNDECIDED)
        : missing.filter(segments -> !segments.isEmpty()).map(this::describe);
  }

  /** On scarce CPU, the first copies can stall a cold process for longer than requests wait. */
  private Optional<String> warmingUp(long nowNanos) {
    Duration limit = parts.metadata().lease().dividedBy(2);
    boolean stalls =
        parts.loops().all().stream().anyMatch(loop -> loop.measure().showsStall(limit, nowNanos));
    return stalls && nowNanos - startNanos < WARM_UP_MAX.toNanos()
        ? Optional.of("this node started empty and its event loops do not keep up yet")
        : Optional.empty();
  }

  private String describe(List<Integer> missing) {
    String reason =
        "this node started empty and waits for its copies of %d under-replicated segments"
            .formatted(missing.size());
    Set<NodeId> absent = placement.away().keySet();
    long seconds =
        absent.stream().map(placement::graceOf).mapToLong(Duration::toSeconds).max().orElse(0);
    return absent.isEmpty()
        ? reason
        : "%s; absent nodes %s are replaced after %d s, or after `starling forget NODE`"
            .formatted(reason, absent, seconds);
  }

  private void clearMark() {
    if (!joinedEmpty) {
      return;
    }
    DataDisk disk = parts.disk();
    disk.thread()
        .whenMetadataSynced(
            parts.eventLoops().next(),
            () -> {
              long _ = disk.metadata().put(JOINED_EMPTY, new byte[0]);
            },
            () -> LOG.info("No under-replicated segment waits for a copy on this node"));
  }
}
