package io.starling.node.actions;

import io.starling.node.admin.AdminAction;
import io.starling.node.control.Controller;
import io.starling.node.control.maintenance.WindowConflicts;
import io.starling.node.controlloop.EventService;
import io.starling.node.events.EventTarget;
import io.starling.node.events.EventTarget.Maintenance;
import io.starling.node.events.MaintenanceWindow;
import io.starling.node.events.PlannedEvent;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The {@code maintenance-add} admin action. It runs on the control thread. */
public record MaintenanceAction(Controller controller, int replicas) {
  /** Repeated windows are compared over this period, which includes every kind of repetition. */
  private static final Duration COMPARED = Duration.ofDays(400);

  private static final long YEAR_10000_MILLIS = 253_402_300_800_000L;

  /** The action, which stores its events in this service. */
  public AdminAction on(EventService events) {
    return events.addAction(this::target, this::objection);
  }

  private EventTarget target(Map<String, String> parameters) {
    String name = parameters.getOrDefault("node", "");
    List<NodeId> found = NodeNames.called(name, nodes());
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          "%d nodes match '%s': give at least %d digits of a node id"
              .formatted(found.size(), name, NodeNames.LENGTH_MIN));
    }
    return new Maintenance(found.getFirst());
  }

  /** Includes emptied nodes that are down for maintenance, so that a window can be extended. */
  private SortedSet<NodeId> nodes() {
    TreeSet<NodeId> nodes = new TreeSet<>(controller.placement().away().keySet());
    controller.input().members().forEach(member -> nodes.add(member.nodeId()));
    controller.maintenance().statuses().forEach(each -> nodes.add(each.window().node()));
    return nodes;
  }

  private Optional<String> objection(PlannedEvent planned) {
    if (planned.event().fromMillis() <= 0 || planned.event().toMillis() >= YEAR_10000_MILLIS) {
      return Optional.of("the window must lie between the years 1970 and 9999");
    }
    long from = Math.max(System.currentTimeMillis(), planned.event().fromMillis());
    long until = from + COMPARED.toMillis();
    List<MaintenanceWindow> windows = planned.windows(from, until);
    if (windows.isEmpty()) {
      return Optional.of("the window has already ended");
    }
    List<MaintenanceWindow> existing = controller.input().announcements().maintenance(from, until);
    return WindowConflicts.find(windows, existing, nodes().size(), replicas)
        .map(other ->
            ("the window overlaps that of node %s (%s to %s), and segments would lose their"
                    + " majority: choose another time, or add a node")
                .formatted(
                    other.node(),
                    Instant.ofEpochMilli(other.fromMillis()),
                    Instant.ofEpochMilli(other.toMillis())));
  }
}
