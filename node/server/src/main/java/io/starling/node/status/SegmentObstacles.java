package io.starling.node.status;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.shard.HandoverGrace;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The segments that keep this node from being ready, in words. Safe in any thread. */
final class SegmentObstacles {
  private static final int EXAMPLES_MAX = 5;

  private final NodeId self;
  private final LongSupplier nanos;
  private final HandoverGrace handovers;
  private volatile boolean hasBeenReady;

  SegmentObstacles(NodeId self, LongSupplier nanos) {
    this.self = self;
    this.nanos = nanos;
    this.handovers = new HandoverGrace(each -> each.isUnverified() || each.isUnservedBy(self));
  }

  /**
   * From now on handovers are excused. A node that starts gets no such grace, because its first
   * readiness lets an orchestrator stop the next node.
   */
  synchronized void markReady() {
    hasBeenReady = true;
    handovers.excuseNewSegments();
  }

  boolean hasBeenReady() {
    return hasBeenReady;
  }

  /** Follows the segments between calls of {@link #of}, which may be many seconds apart. */
  synchronized void observe(List<SegmentSnapshot> segments) {
    handovers.observe(segments, nanos.getAsLong());
  }

  /**
   * @param isServed whether a segment has a serving primary that this node reaches
   * @param present the live nodes
   */
  synchronized List<String> of(
      List<SegmentSnapshot> segments, Predicate<SegmentSnapshot> isServed, Set<NodeId> present) {
    observe(segments);
    List<SegmentSnapshot> unserved =
        segments.stream()
            .filter(isServed.negate())
            .filter(each ->
                !each.isUnservedBy(self) || lacksMajority(each, present) || !isExcused(each))
            .toList();
    List<String> obstacles = new ArrayList<>();
    add(obstacles, unserved, "segments have no serving primary reachable from this node");
    add(
        obstacles,
        unserved.stream().filter(each -> lacksMajority(each, present)).toList(),
        "segments lack a majority (if the loss is permanent, see `starling recover --help`)");
    add(
        obstacles,
        segments.stream().filter(each -> each.isUnverified() && !isExcused(each)).toList(),
        "local replicas are not yet in sync with their primaries");
    return obstacles;
  }

  private boolean isExcused(SegmentSnapshot segment) {
    return hasBeenReady && handovers.excuses(segment);
  }

  private static boolean lacksMajority(SegmentSnapshot segment, Set<NodeId> present) {
    Configuration known = segment.configuration();
    return known.members().stream().filter(present::contains).count() < known.majority();
  }

  private static void add(List<String> obstacles, List<SegmentSnapshot> segments, String what) {
    if (!segments.isEmpty()) {
      String examples =
          segments.stream()
              .limit(EXAMPLES_MAX)
              .map(segment -> String.valueOf(segment.configuration().segment()))
              .collect(Collectors.joining(", "));
      String more = segments.size() > EXAMPLES_MAX ? ", ..." : "";
      obstacles.add(segments.size() + " " + what + ": " + examples + more);
    }
  }
}
