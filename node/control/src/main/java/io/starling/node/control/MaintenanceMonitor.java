package io.starling.node.control;

import io.starling.gossip.membership.Member;
import io.starling.gossip.status.MaintenancePlan;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.balance.Balancer;
import io.starling.node.control.balance.DecisionLog;
import io.starling.node.control.balance.Reason;
import io.starling.node.control.learned.LearnedValues;
import io.starling.node.control.maintenance.MaintenanceDrain;
import io.starling.node.control.maintenance.MaintenanceDrain.Copies;
import io.starling.node.control.maintenance.MaintenanceStatus;
import io.starling.node.control.maintenance.MaintenanceSurvey;
import io.starling.node.control.maintenance.MaintenanceView;
import io.starling.node.control.maintenance.TargetSpace;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.events.MaintenanceWindow;
import io.starling.node.replication.protocol.Now;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Applies the announced maintenance windows to this node's placement, once a second. */
public final class MaintenanceMonitor {
  private final NodeId self;
  private final ControllerInput input;
  private final PlacementReconciler placement;
  private final MaintenanceDrain drain;
  private final MaintenanceSurvey survey = new MaintenanceSurvey();
  private MaintenancePlan plan = MaintenancePlan.NONE;
  private volatile List<MaintenanceStatus> statuses = List.of();
  private MaintenanceView view =
      new MaintenanceView(new TreeMap<>(), new TreeMap<>(), List.of(), 0);

  MaintenanceMonitor(
      ControllerSettings settings,
      ControllerInput input,
      PlacementReconciler placement,
      LearnedValues learned) {
    this.self = settings.self();
    this.input = input;
    this.placement = placement;
    this.drain =
        new MaintenanceDrain(
            settings.policy().bandwidthBytesPerSecond(), settings.migration().probation());
    drain.register(learned);
  }

  /** The nodes that have a window ahead, are in one, or are overdue. Thread-safe. */
  public List<MaintenanceStatus> statuses() {
    return statuses;
  }

  /** Sets the highest rate that a drain is planned with, in bytes a second. */
  public void limit(double bytesPerSecond) {
    drain.limit(bytesPerSecond);
  }

  MaintenancePlan plan() {
    return plan;
  }

  /** The window for which a node is leaving, if that is why. */
  Optional<MaintenanceWindow> activeWindow(NodeId node) {
    MaintenanceWindow window = view.windows().get(node);
    // The view may be a second older than the status that placement has acted on.
    boolean active =
        window != null
            && input.statuses().stream()
                .anyMatch(
                    each -> each.nodeId().equals(node) && view.isActive(window, each.report()));
    return active ? Optional.ofNullable(window) : Optional.empty();
  }

  /** A node's lifecycle for the failure model, to which any stop within a window is planned. */
  NodeLifecycle expectedLifecycle(NodeId node) {
    boolean open =
        statuses.stream()
            .map(MaintenanceStatus::window)
            .anyMatch(window -> window.node().equals(node) && window.covers(view.nowMillis()));
    return open ? NodeLifecycle.STOPS : placement.leaveOf(node);
  }

  void run(Balancer balancer, Now now) {

    view = newView(now.wallMillis());
    MaintenanceWindow own = view.windows().get(self);
    NodeLifecycle before = drain.lifecycle();
    Duration lead = Duration.ZERO;
    if (own == null) {
      drain.reset();
    } else {
      Copies copies = copies(own, balancer.measuredBytesPerSecond());
      lead = drain.lead(copies);
      drain.step(own, copies, view, now.monotonicNanos());
    }
    boolean active = drain.lifecycle().isLeaving();
    plan = new MaintenancePlan(active, (int) lead.toSeconds());
    placement.maintenance(drain.lifecycle(), own != null && active && view.isImminent(own));
    if (drain.lifecycle() != before) {
      log(balancer.log(), active ? own : null, lead);
    }
    statuses = survey.observe(view);
  }

  private MaintenanceView newView(long nowMillis) {
    TreeMap<NodeId, MaintenanceWindow> windows = new TreeMap<>();
    input
        .announcements()
        .maintenance(nowMillis, nowMillis + MaintenanceView.LOOKAHEAD.toMillis())
        .forEach(window -> windows.putIfAbsent(window.node(), window));
    TreeMap<NodeId, NodeReport> reports = new TreeMap<>();
    if (windows.isEmpty() && statuses.isEmpty()) {
      return new MaintenanceView(windows, reports, List.of(), nowMillis);
    }
    TreeSet<NodeId> live = new TreeSet<>(input.members().stream().map(Member::nodeId).toList());
    for (NodeStatus status : input.statuses()) {
      if (live.contains(status.nodeId()) && !input.isStopping(status.nodeId())) {
        reports.put(status.nodeId(), status.report());
      }
    }
    return new MaintenanceView(windows, reports, input.configurations().all(), nowMillis);
  }

  private Copies copies(MaintenanceWindow window, double bytesPerSecond) {
    List<SegmentSnapshot> all = input.segments();
    List<SegmentSnapshot> held = all.stream().filter(SegmentSnapshot::member).toList();
    boolean fit =
        all.size() == input.configurations().segmentCount()
            && TargetSpace.fits(held, window, view, input.memoryLimit());
    return new Copies(
        held.size(), held.stream().mapToLong(SegmentSnapshot::bytes).sum(), fit, bytesPerSecond);
  }

  private void log(DecisionLog log, @Nullable MaintenanceWindow window, Duration lead) {
    String what = "ends its maintenance";
    String why = "The window has ended or was removed.";
    if (window != null) {
      boolean drains = drain.lifecycle().drains();
      what = drains ? "drains for maintenance" : "transfers its primary roles for maintenance";
      why =
          "The window starts at %s, and %s."
              .formatted(
                  Instant.ofEpochMilli(window.fromMillis()),
                  drains
                      ? "moving the copies may take " + lead.toSeconds() + " s"
                      : "the other nodes cannot hold all copies until it ends");
    }
    log.decided(-1, what, new Reason(Reason.Kind.MAINTENANCE, why), view.nowMillis());
  }
}
