package io.starling.node.control.pace;

import io.starling.forecast.capacity.Space;
import io.starling.gossip.status.Growth;
import io.starling.gossip.status.GrowthReport;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MoveDeadline;
import io.starling.gossip.status.MoveDeadline.Cause;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.node.control.capacity.GossipedGrowth;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.migration.WantedCopy;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds each copy's deadline, from the state of the nodes that it relieves. A deadline that counts
 * from a start, or comes from a load forecast, is kept while its cause lasts: it would otherwise
 * recede as time passes.
 */
final class Deadlines {
  /** Copies leave a stopping node only to keep a majority, and it waits about this long. */
  private static final double STOP_SECONDS = 10;

  private final double threshold;
  private final Kept<Integer> repairStarts = new Kept<>();
  private final Kept<NodeId> fillEnds = new Kept<>();
  private final Kept<NodeId> stops = new Kept<>();
  private final Kept<NodeId> peaks = new Kept<>();
  private final Kept<NodeId> backgroundCores = new Kept<>();

  /** The deadline from load, and the earliest of the others, which protect data. */
  record Due(MoveDeadline peak, MoveDeadline firm) {
    static final Due NONE = new Due(MoveDeadline.NONE, MoveDeadline.NONE);

    Due orEarlier(Due other) {
      return new Due(peak.orEarlier(other.peak), firm.orEarlier(other.firm));
    }
  }

  /**
   * @param byTarget leaves out refused copies, which no rate would help
   * @param earliest of all copies
   */
  record Found(SortedMap<NodeId, Due> byTarget, MoveDeadline earliest) {}

  /** The lowest value given for each key, forgotten after a round in which none was given. */
  private static final class Kept<K extends Comparable<K>> {
    private TreeMap<K, Double> previous = new TreeMap<>();
    private TreeMap<K, Double> current = new TreeMap<>();

    double lowest(K key, double value) {
      return Double.isInfinite(value)
          ? value
          : current.merge(key, Math.min(value, previous.getOrDefault(key, value)), Math::min);
    }

    void endRound() {
      previous = current;
      current = new TreeMap<>();
    }
  }

  /**
   * @param threshold the utilisation above which a node is overloaded
   */
  Deadlines(double threshold) {
    this.threshold = threshold;
  }

  /**
   * The earliest deadline of the copies to each target.
   *
   * @param reliefSeconds the time allowed if a node is found overloaded already
   */
  Found find(PaceView view, Duration repairGoal, double reliefSeconds, double nowSeconds) {
    TreeMap<NodeId, Due> byTarget = new TreeMap<>();
    TreeMap<NodeId, Due> byDeparting = new TreeMap<>();
    MoveDeadline earliest = MoveDeadline.NONE;
    for (WantedCopy copy : view.copies()) {
      Due due = ofPurpose(copy, view, repairGoal, nowSeconds);
      for (NodeId node : copy.departing()) {
        due =
            due.orEarlier(
                byDeparting.computeIfAbsent(
                    node, _ -> ofNode(node, view, reliefSeconds, nowSeconds)));
      }
      earliest = earliest.orEarlier(due.firm()).orEarlier(due.peak());
      if (!copy.refused()) {
        byTarget.merge(copy.target(), due, Due::orEarlier);
      }
    }
    List.of(repairStarts, fillEnds, stops, peaks, backgroundCores).forEach(Kept::endRound);
    return new Found(byTarget, earliest);
  }

  private Due ofPurpose(WantedCopy copy, PaceView view, Duration repairGoal, double nowSeconds) {
    if (isRepair(copy, view)) {
      double elapsed = nowSeconds - repairStarts.lowest(copy.from().segment(), nowSeconds);
      return new Due(
          MoveDeadline.NONE, MoveDeadline.in(Cause.REPAIR, repairGoal.toMillis() / 1e3 - elapsed));
    }
    if (copy.request().kind() == MoveKind.SPREAD) {
      double end = fillEnds.lowest(copy.target(), nowSeconds + view.fillSeconds());
      return new Due(MoveDeadline.in(Cause.PEAK, end - nowSeconds), MoveDeadline.NONE);
    }
    return Due.NONE;
  }

  /**
   * Whether a copy is missing, or is on a node that is down, likely to fail or drained by force.
   */
  private static boolean isRepair(WantedCopy copy, PaceView view) {
    return copy.request().kind() == MoveKind.FILL
        || copy.departing().stream().anyMatch(node -> isFailing(view.reports().get(node)));
  }

  private static boolean isFailing(@Nullable NodeReport report) {
    return report == null
        || report.leave() == NodeLifecycle.AILS
        || report.leave() == NodeLifecycle.EVACUATES;
  }

  private Due ofNode(NodeId node, PaceView view, double reliefSeconds, double nowSeconds) {
    NodeReport report = view.reports().get(node);
    if (report == null) {
      return Due.NONE;
    }
    GrowthReport growth = report.load().growth();
    double window =
        Math.min(
            view.maintenanceSeconds().getOrDefault(node, Double.POSITIVE_INFINITY),
            report.leave() == NodeLifecycle.STOPS
                ? stops.lowest(node, nowSeconds + STOP_SECONDS) - nowSeconds
                : Double.POSITIVE_INFINITY);
    return new Due(
        peak(node, report.load(), reliefSeconds, nowSeconds),
        MoveDeadline.in(Cause.MAINTENANCE, window)
            .orEarlier(full(growth.memory()))
            .orEarlier(full(growth.disk())));
  }

  /** The early end of the forecast's interval. */
  private static MoveDeadline full(Growth growth) {
    return MoveDeadline.in(
        Cause.FULL, GossipedGrowth.decode(growth).secondsUntilFull(Space.INTERVAL));
  }

  /** Takes the lowest background since the moves began, so that their own CPU is no overload. */
  private MoveDeadline peak(NodeId node, LoadReport load, double reliefSeconds, double nowSeconds) {
    double background =
        backgroundCores.lowest(
            node, Math.clamp(load.used().cpu() - load.movable().cpu(), 0, load.movable().cpu()));
    double forecast = PeakForecast.secondsUntilOverload(load, background, threshold);
    // Requests that wait already lose less by a short, intense copy than by a long one.
    double seconds =
        load.isSaturated() ? reliefSeconds / 2 : (forecast > 0 ? forecast : reliefSeconds);
    return MoveDeadline.in(Cause.PEAK, peaks.lowest(node, nowSeconds + seconds) - nowSeconds);
  }
}
