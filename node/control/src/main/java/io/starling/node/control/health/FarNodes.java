package io.starling.node.control.health;

import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A node is far if it needs at least twice as long as the two quickest nodes to reach a majority,
 * and 5 ms more. So no node is far when all are equally far apart, nor because of one odd report.
 */
public final class FarNodes {
  private static final int RATIO = 2;
  static final int EXTRA_MILLIS = 5;

  private FarNodes() {}

  /** The same on every node that has the same reports. */
  public static SortedSet<NodeId> among(List<NodeStatus> statuses) {
    int first = Integer.MAX_VALUE;
    int second = Integer.MAX_VALUE;
    for (NodeStatus status : statuses) {
      int millis = millis(status.report());
      if (millis > 0) {
        second = Math.min(second, Math.max(first, millis));
        first = Math.min(first, millis);
      }
    }
    long limit = Math.max((long) RATIO * second, (long) second + EXTRA_MILLIS);
    SortedSet<NodeId> far = new TreeSet<>();
    for (NodeStatus status : statuses) {
      if (millis(status.report()) >= limit) {
        far.add(status.nodeId());
      }
    }
    return far;
  }

  /** A node without copies still reports the time of its last ones. */
  private static int millis(NodeReport report) {
    return report.holdings().copies() > 0 ? report.health().majorityMillis() : 0;
  }
}
