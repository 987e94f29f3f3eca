package io.starling.node.control.migration;

import io.starling.gossip.status.HeavySegment;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * How large the reserve of a node is: as large as what is to be expected, and no smaller than its
 * operator wants it. Expected is what the node has less than its fair share of all copies, and some
 * copies beyond that, whatever their size: nodes that have their share exchange copies, too.
 */
public final class ReserveSize {
  /** That many of the largest copies find room in a reserve that holds nothing. */
  private static final int COPIES = 4;

  private final NodeId self;
  private final long leastBytes;

  /**
   * @param leastBytes that the reserve holds if the disk does
   */
  public ReserveSize(NodeId self, long leastBytes) {
    this.self = self;
    this.leastBytes = leastBytes;
  }

  /**
   * The size now.
   *
   * @param statuses what all nodes told last, this one included
   * @param takenBytes that were granted, or are filled
   * @param freeBytes of the disk: what has not come yet cannot be larger
   */
  public long bytes(List<NodeStatus> statuses, long takenBytes, long freeBytes) {
    long expected = missingBytes(statuses) + COPIES * largestCopyBytes(statuses);
    return Math.min(Math.max(leastBytes, Math.max(takenBytes, expected)), takenBytes + freeBytes);
  }

  /** What this node has less than its cores make fair; what leavers hold goes to the others. */
  private long missingBytes(List<NodeStatus> statuses) {
    double all = 0;
    double cores = 0;
    double own = 0;
    double ownCores = 0;
    for (NodeStatus status : statuses) {
      NodeReport report = status.report();
      double stays = report.leave().isLeaving() ? 0 : report.load().capacity().cpu();
      all += report.holdings().usedBytes();
      cores += stays;
      if (status.nodeId().equals(self)) {
        own = report.holdings().usedBytes();
        ownCores = stays;
      }
    }
    return cores > 0 ? (long) Math.max(0, all * ownCores / cores - own) : 0;
  }

  private static long largestCopyBytes(List<NodeStatus> statuses) {
    long largest = 0;
    for (NodeStatus status : statuses) {
      NodeReport report = status.report();
      long mean = report.holdings().usedBytes() / Math.max(1, report.holdings().copies());
      long heaviest = report.heaviest().stream().mapToLong(HeavySegment::bytes).max().orElse(0);
      largest = Math.max(largest, Math.max(mean, heaviest));
    }
    return largest;
  }
}
