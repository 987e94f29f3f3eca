package io.starling.node.control.health;

import io.starling.node.ping.RecentValues;
import io.starling.node.replication.throttle.AcknowledgementTimes.Sum;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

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
    times.forEach(
        (node, sum) -> {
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
}
