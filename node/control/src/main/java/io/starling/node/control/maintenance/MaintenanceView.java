package io.starling.node.control.maintenance;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.node.events.MaintenanceWindow;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The cluster as one node sees it, for decisions about maintenance.
 *
 * <p>Windows are ordered by start time, then by node. A node never relies on one that is ahead of
 * it in that order. So two nodes that are both needed for a majority are not both safe to stop, and
 * neither waits for the other forever.
 *
 * @param windows the current or next window of each node that has one
 * @param reports of the live nodes that are not shutting down
 */
public record MaintenanceView(
    SortedMap<NodeId, MaintenanceWindow> windows,
    SortedMap<NodeId, NodeReport> reports,
    Collection<Configuration> configurations,
    long nowMillis) {
  /** Windows are considered this long before they start. */
  public static final Duration LOOKAHEAD = Duration.ofDays(7);

  /** A node transfers its remaining primary roles this long before its window. */
  static final Duration HANDOVER = Duration.ofMinutes(1);

  private static final Comparator<MaintenanceWindow> ORDER =
      Comparator.comparingLong(MaintenanceWindow::fromMillis)
          .thenComparing(MaintenanceWindow::node);

  /** Whether the window is open or it is time for the handover. */
  public boolean isImminent(MaintenanceWindow window) {
    return window.fromMillis() - nowMillis <= HANDOVER.toMillis();
  }

  /** Whether the window's node is leaving for it, even if a relay has dropped its plan. */
  public boolean isActive(MaintenanceWindow window, NodeReport report) {
    return report.maintenance().active() || (isImminent(window) && report.leave().isLeaving());
  }

  /** The nodes that can take the copies of the window's node. */
  public List<NodeId> targets(MaintenanceWindow window) {
    return others(window, report -> report.leave().takesCopies());
  }

  /** Whether another node's forced drain would drop copies if this one accepted none. */
  boolean awaitsForcedDrain(MaintenanceWindow window) {
    return reports.entrySet().stream()
        .anyMatch(each ->
            !each.getKey().equals(window.node())
                && each.getValue().leave() == NodeLifecycle.EVACUATES
                && !segmentsOf(each.getKey()).isEmpty());
  }

  /** How many of the node's segments have no majority among the other members that count. */
  long withoutMajority(MaintenanceWindow window, Predicate<NodeReport> counts) {
    TreeSet<NodeId> others = new TreeSet<>(others(window, counts));
    return segmentsOf(window.node()).stream()
        .filter(each -> each.members().stream().filter(others::contains).count() < each.majority())
        .count();
  }

  List<Configuration> segmentsOf(NodeId node) {
    return configurations.stream().filter(each -> each.hasMember(node)).toList();
  }

  private List<NodeId> others(MaintenanceWindow window, Predicate<NodeReport> counts) {
    return reports.entrySet().stream()
        .filter(
            each -> remains(each.getKey(), each.getValue(), window) && counts.test(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean remains(NodeId node, NodeReport report, MaintenanceWindow window) {
    MaintenanceWindow its = windows.get(node);
    boolean running = report.leave() != NodeLifecycle.STOPS;
    return its == null
        ? running
        : ORDER.compare(its, window) > 0 && (running || isActive(its, report));
  }
}
