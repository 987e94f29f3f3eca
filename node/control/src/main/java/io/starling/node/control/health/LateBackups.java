package io.starling.node.control.health;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.Ailment;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.ping.RecentValues;
import io.starling.node.replication.throttle.AcknowledgementTimes.Sum;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds the backups that acknowledge this node's writes much later than its other backups do. */
public final class LateBackups {
  private static final int MILLIS_MIN = 40;
  private static final int RATIO = 5;

  /** The mean of fewer writes could be that of one pause. */
  private static final int WRITES_MIN = 5;

  private LateBackups() {}

  /**
   * @param times of the last second
   * @param distances in milliseconds, which do not count as delay
   */
  public static List<NodeId> among(SortedMap<NodeId, Sum> times, Map<NodeId, Integer> distances) {
    TreeMap<NodeId, Integer> delays = new TreeMap<>();
    times.forEach((node, sum) -> {
      if (sum.writes() >= WRITES_MIN) {
        long millis = TimeUnit.NANOSECONDS.toMillis(sum.nanos() / sum.writes());
        delays.put(
            node, Math.clamp(millis - distances.getOrDefault(node, 0), 0, Integer.MAX_VALUE));
      }
    });
    long limit = Math.max(MILLIS_MIN, (long) RATIO * RecentValues.medianOf(delays.values()));
    delays.values().removeIf(millis -> millis < limit);
    return List.copyOf(delays.keySet());
  }

  /**
   * The backups with an ailing network whose copy is out of sync while another is not. Such a copy
   * acknowledges no writes, so only this shows that the link is still too narrow.
   */
  public static Stream<NodeId> lagging(List<SegmentSnapshot> segments, List<NodeStatus> statuses) {
    return statuses.stream()
        .filter(status -> status.report().health().ailment() == Ailment.NETWORK)
        .map(NodeStatus::nodeId)
        .filter(node -> segments.stream().anyMatch(segment -> lags(node, segment)));
  }

  private static boolean lags(NodeId node, SegmentSnapshot segment) {
    Configuration configuration = segment.configuration();
    return !segment.equalMembers().isEmpty()
        && !segment.equalMembers().contains(node)
        && configuration.hasMember(node)
        && !configuration.primary().equals(node);
  }
}
