package io.starling.node.control.maintenance;

import io.starling.node.events.MaintenanceWindow;
import java.util.List;
import java.util.Optional;

/** Finds maintenance windows that take too many nodes out of service at once. */
public final class WindowConflicts {
  private WindowConflicts() {}

  /**
   * An existing window that conflicts with an added one. Several nodes may be out together if the
   * rest can hold all copies, or if they are a minority of every group.
   *
   * @param added the windows of one node
   * @param nodes the size of the cluster
   */
  public static Optional<MaintenanceWindow> find(
      List<MaintenanceWindow> added, List<MaintenanceWindow> existing, int nodes, int replicas) {
    int outMax = Math.max(nodes - replicas, (Math.min(nodes, replicas) - 1) / 2);
    for (MaintenanceWindow window : added) {
      List<MaintenanceWindow> others =
          existing.stream()
              .filter(each ->
                  each.overlaps(window.fromMillis(), window.toMillis())
                      && !each.node().equals(window.node()))
              .toList();
      for (MaintenanceWindow other : others) {
        long start = Math.max(window.fromMillis(), other.fromMillis());
        long out =
            1
                + others.stream()
                    .filter(each -> each.covers(start))
                    .map(MaintenanceWindow::node)
                    .distinct()
                    .count();
        if (out > outMax) {
          return Optional.of(other);
        }
      }
    }
    return Optional.empty();
  }
}
