package io.starling.node.control.maintenance;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeReport;
import io.starling.node.control.maintenance.MaintenanceStatus.State;
import io.starling.node.events.MaintenanceWindow;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/** Works out the maintenance status of every node from gossip. */
public final class MaintenanceSurvey {
  private static final Duration OVERDUE_LISTED = Duration.ofDays(1);

  /** The nodes that were down in a window and have not been seen since. */
  private final TreeMap<NodeId, MaintenanceWindow> down = new TreeMap<>();

  /** One status for each node that has a window or is overdue. */
  public List<MaintenanceStatus> observe(MaintenanceView view) {
    long now = view.nowMillis();
    down.values()
        .removeIf(window ->
            view.reports().containsKey(window.node())
                || now < window.toMillis()
                || now - window.toMillis() > OVERDUE_LISTED.toMillis());
    TreeMap<NodeId, MaintenanceStatus> statuses = new TreeMap<>();
    for (MaintenanceWindow window : view.windows().values()) {
      MaintenanceStatus status = status(window, view);
      statuses.put(window.node(), status);
      if (status.state() == State.DOWN && window.covers(now)) {
        down.put(window.node(), window);
      }
    }
    for (MaintenanceWindow window : down.values()) {
      if (!window.covers(now)) {
        statuses.put(
            window.node(),
            new MaintenanceStatus(
                window, State.OVERDUE, "the window has ended, but the node is not back"));
      }
    }
    return List.copyOf(statuses.values());
  }

  private static MaintenanceStatus status(MaintenanceWindow window, MaintenanceView view) {
    NodeReport report = view.reports().get(window.node());
    if (report == null) {
      return new MaintenanceStatus(window, State.DOWN, "the node is stopped or unreachable");
    }
    if (view.isActive(window, report)) {
      return progress(window, report, view);
    }
    if (view.isImminent(window)) {
      return blocked(window, whyNotStarted(window, view));
    }
    int lead = report.maintenance().leadSeconds();
    return new MaintenanceStatus(
        window,
        State.SCHEDULED,
        lead == 0
            ? "not confirmed by the node yet"
            : "leaves service about " + Math.ceilDiv(lead, 60) + " min before the window");
  }

  private static String whyNotStarted(MaintenanceWindow window, MaintenanceView view) {
    if (view.awaitsForcedDrain(window)) {
      return "waiting for the forced drain of another node";
    }
    long atRisk = view.withoutMajority(window, report -> true);
    return atRisk > 0
        ? majorityLoss(atRisk)
        : "the node has not acted on the event yet (an older version never does)";
  }

  private static MaintenanceStatus progress(
      MaintenanceWindow window, NodeReport report, MaintenanceView view) {
    List<Configuration> segments = view.segmentsOf(window.node());
    int copies = Math.max(segments.size(), report.holdings().copies());
    long roles =
        Math.max(
            report.holdings().primaries(),
            segments.stream().filter(each -> each.primary().equals(window.node())).count());
    if (copies == 0) {
      return new MaintenanceStatus(window, State.READY, "safe to stop: the node is empty");
    }
    boolean open = window.covers(view.nowMillis());
    long atRisk = view.withoutMajority(window, other -> true);
    if (atRisk > 0 && (open || !report.leave().drains())) {
      return blocked(window, majorityLoss(atRisk));
    }
    // A copy that has moved is needed until its new members can do without it.
    if (roles > 0 || copies > segments.size() || (report.leave().drains() && !open)) {
      return new MaintenanceStatus(
          window, State.PREPARING, copies + " copies and " + roles + " primary roles are left");
    }
    if (view.withoutMajority(window, other -> other.holdings().unverifiedCopies() == 0) > 0) {
      return new MaintenanceStatus(
          window, State.PREPARING, "waiting for the other copies to synchronise");
    }
    return new MaintenanceStatus(
        window,
        State.READY,
        "safe to stop, but " + copies + " segments will run with one copy fewer");
  }

  private static String majorityLoss(long segments) {
    return segments + " segments would lose their majority";
  }

  private static MaintenanceStatus blocked(MaintenanceWindow window, String why) {
    return new MaintenanceStatus(window, State.BLOCKED, "do not stop: " + why);
  }
}
