package io.starling.chaos.scenario.rebalance;

import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import java.util.List;

/** When a stage has ended, by the status of a node that stays. */
final class Goals {
  /** Of an even share. Placement weighs load, so a node may never get all of it. */
  private static final double SHARE_MIN = 0.9;

  /** Failures that a kill causes are over after this many seconds in a row without one. */
  private static final int CALM_SECONDS = 3;

  private Goals() {}

  /** Whether a node has its share of both the copies and the roles of that many nodes. */
  static boolean hasShare(List<SegmentReport> segments, String node, int nodes) {
    long roles = segments.stream().filter(each -> each.primary().equals(node)).count();
    long copies = segments.stream().filter(each -> each.members().contains(node)).count();
    int allCopies = segments.stream().mapToInt(each -> each.members().size()).sum();
    return isShare(roles, segments.size(), nodes) && isShare(copies, allCopies, nodes);
  }

  /** A few segments cannot be divided evenly, so the share is rounded down. */
  private static boolean isShare(long held, int all, int nodes) {
    return held >= all / nodes || held >= SHARE_MIN * all / nodes;
  }

  /** Whether no segment counts on a node any more, and none lacks a copy. */
  static boolean isReplaced(StatusReport status, String node) {
    return status.totals().underReplicated() == 0
        && status.segments().stream().noneMatch(each -> each.members().contains(node));
  }

  /**
   * Whether a dead node is missed, others have its roles, and requests have stopped failing.
   *
   * @param seconds since the kill, which is in the first
   */
  static boolean hasFailedOver(StatusReport status, String node, List<SecondReport> seconds) {
    return status.away().stream().anyMatch(each -> each.id().equals(node))
        && status.totals().withoutPrimary() == 0
        && status.segments().stream().noneMatch(each -> each.primary().equals(node))
        && seconds.size() > CALM_SECONDS
        && seconds.reversed().stream().limit(CALM_SECONDS).allMatch(each -> each.failed() == 0);
  }
}
