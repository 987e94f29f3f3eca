package io.starling.node.control.migration;

import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.util.Comparator;
import java.util.List;

/** Decides which backups should send copies in place of a primary that is busy or degraded. */
public final class CopySenders {
  /** Below this CPU or network utilisation, a healthy primary sends its copies itself. */
  private static final double BUSY = 0.6;

  /** How much less utilised than a busy primary a backup must be. */
  private static final double MARGIN = 0.1;

  private CopySenders() {}

  /** The nodes that are better senders than this one, the least utilised first. */
  public static List<NodeId> preferredBy(NodeId self, List<NodeStatus> statuses) {
    double limit =
        statuses.stream()
            .filter(status -> status.nodeId().equals(self))
            .mapToDouble(CopySenders::limitFor)
            .findFirst()
            .orElse(0);
    double ceiling =
        statuses.stream()
            .filter(status -> status.nodeId().equals(self))
            .mapToDouble(CopySenders::ceiling)
            .sum();
    return statuses.stream()
        .filter(status -> ceiling(status) >= ceiling)
        .filter(status -> !status.report().leave().isLeaving() && utilisation(status) < limit)
        .sorted(Comparator.comparingDouble(CopySenders::utilisation))
        .map(NodeStatus::nodeId)
        .toList();
  }

  /** A backup with a lower {@code move-bandwidth} would hold the copy back. */
  private static double ceiling(NodeStatus status) {
    return status.report().moves().pace().ceiling();
  }

  private static double limitFor(NodeStatus own) {
    if (own.report().leave().isForHealth()) {
      return Double.POSITIVE_INFINITY;
    }
    return utilisation(own) < BUSY ? 0 : utilisation(own) - MARGIN;
  }

  private static double utilisation(NodeStatus status) {
    return Math.max(status.report().utilisation().cpu(), status.report().utilisation().network());
  }
}
