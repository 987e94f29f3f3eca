package io.starling.node.control.pace;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.MoveDeadline;
import io.starling.gossip.status.MoveStatus;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.PaceLimit;
import io.starling.gossip.status.PaceReport;
import io.starling.gossip.status.PaceReport.Floor;
import io.starling.node.control.learned.LearnedValues;
import io.starling.node.control.pace.Deadlines.Due;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Paces one node's copies. A primary turns its deadlines into floors for itself and its targets,
 * and gossips them. Either end can slow a stream, so each node keeps the sum of the floors asked of
 * it.
 */
public final class MovePacer {
  /** Of the time left, copying may take this part. The rest absorbs stalls. */
  private static final double COPY_SHARE = 0.8;

  /** For verifying, ramping and switching the last copy. */
  private static final double SWITCH_SECONDS = 5;

  /** Of the cores: more for copying would deepen the overload that the moves should end. */
  private static final double RELIEF_SHARE = 0.25;

  /** The same before the peak has come. */
  private static final double PEAK_SHARE = 0.5;

  private static final double RELIEF_SECONDS_MIN = 30;

  private final NodeId self;
  private final MovePace pace;
  private final Deadlines deadlines;
  private final Backlog backlog = new Backlog();
  private final CopyRate rate = new CopyRate();
  private double nowSeconds;
  private double plannedAtSeconds;
  private MoveDeadline deadline = MoveDeadline.NONE;
  private List<Floor> floors = List.of();
  private double cores = 1;
  private double floor;
  private double targetCeiling = Double.POSITIVE_INFINITY;

  /**
   * @param threshold the utilisation above which a node is overloaded
   */
  public MovePacer(NodeId self, Duration lease, double threshold) {
    this.self = self;
    this.pace = new MovePace(lease);
    this.deadlines = new Deadlines(threshold);
  }

  /** Has the measured copy rate survive a restart. */
  public void register(LearnedValues learned) {
    rate.register(learned);
  }

  /** Returns the rate that the node may use until the next sample. */
  public double next(PaceSample sample, PaceLimits limits) {
    nowSeconds += sample.seconds();
    cores = sample.cpu().cores();
    double allowed = pace.next(sample, floor, limits);
    rate.observe(sample, pace.isCopying(), pace.limit());
    return allowed;
  }

  /** Updates deadlines and floors. Call it about once a second. */
  public void plan(PaceView view, PaceLimits limits) {
    backlog.observe(view, nowSeconds - plannedAtSeconds);
    plannedAtSeconds = nowSeconds;
    Deadlines.Found due = deadlines.find(view, limits.repairGoal(), reliefSeconds(), nowSeconds);
    deadline = due.earliest();
    floors = floors(due.byTarget(), backlog.workByTarget(view), limits.ceiling());
    double sending = floors.isEmpty() ? 0 : floors.getFirst().bytesPerSecond();
    double receiving = 0;
    targetCeiling = lowestCeiling(due.byTarget().keySet(), view);
    for (Map.Entry<NodeId, NodeReport> peer : view.reports().entrySet()) {
      if (!peer.getKey().equals(self)) {
        MovesReport moves = peer.getValue().moves();
        receiving += moves.pace().floorOf(self);
        List<NodeId> targets = targetsAsBackup(moves, view);
        if (!targets.isEmpty()) {
          sending = Math.max(sending, moves.pace().floorOf(peer.getKey()));
          targetCeiling = Math.min(targetCeiling, lowestCeiling(targets, view));
        }
      }
    }
    floor = sending + receiving;
  }

  private double reliefSeconds() {
    return Math.max(RELIEF_SECONDS_MIN, backlog.bytes() / pace.rateOf(RELIEF_SHARE * cores));
  }

  /**
   * This node's floor, then the highest of its targets'. Copies to one target start in no order of
   * urgency, so the earliest deadline applies to all of them.
   */
  private List<Floor> floors(
      SortedMap<NodeId, Due> due, SortedMap<NodeId, Double> work, double ceiling) {
    double total = work.values().stream().mapToDouble(Double::doubleValue).sum();
    TreeMap<NodeId, Double> needed = new TreeMap<>();
    work.forEach(
        (target, bytes) -> {
          Due end = due.getOrDefault(target, Due.NONE);
          double share = end.peak().seconds() > 0 ? PEAK_SHARE : RELIEF_SHARE;
          double forPeak =
              Math.min(rateFor(bytes, end.peak()), pace.rateOf(share * cores) * bytes / total);
          double least = Math.max(forPeak, rateFor(bytes, end.firm()));
          if (least > 0) {
            needed.put(target, Math.min(least, ceiling));
          }
        });
    if (needed.isEmpty()) {
      return List.of();
    }
    double sum = needed.values().stream().mapToDouble(Double::doubleValue).sum();
    Stream<Floor> targets =
        needed.entrySet().stream()
            .map(each -> new Floor(each.getKey(), each.getValue().floatValue()))
            .sorted(Comparator.comparingDouble(Floor::bytesPerSecond).reversed());
    return Stream.concat(Stream.of(new Floor(self, (float) sum)), targets)
        .limit(PaceReport.FLOORS_MAX)
        .toList();
  }

  private static double rateFor(double bytes, MoveDeadline end) {
    return end.exists() ? bytes / Math.max(1, COPY_SHARE * end.seconds() - SWITCH_SECONDS) : 0;
  }

  /** The targets to which this node may be sending in another primary's place. */
  private List<NodeId> targetsAsBackup(MovesReport moves, PaceView view) {
    List<NodeId> targets = new ArrayList<>();
    for (MoveStatus move : moves.first()) {
      Configuration configuration = view.configurations().get(move.segment());
      if (configuration != null
          && configuration.hasMember(self)
          && !configuration.hasMember(move.to())) {
        targets.add(move.to());
      }
    }
    return targets;
  }

  private static double lowestCeiling(Collection<NodeId> nodes, PaceView view) {
    double lowest = Double.POSITIVE_INFINITY;
    for (NodeId node : nodes) {
      NodeReport report = view.reports().get(node);
      if (report != null && report.moves().pace().ceiling() > 0) {
        lowest = Math.min(lowest, report.moves().pace().ceiling());
      }
    }
    return lowest;
  }

  /** The lowest {@code move-bandwidth} of a node that this one sends to; infinite if none. */
  public double targetCeiling() {
    return targetCeiling;
  }

  public PaceReport report(PaceLimits limits) {
    return new PaceReport(
        (float) rate.present(),
        pace.isCopying() || !backlog.isEmpty() ? pace.limit() : PaceLimit.NONE,
        (float) limits.ceiling(),
        (float) Math.min(rate.lasting(), limits.ceiling()),
        backlog.bytes(),
        (float) backlog.secondsLeft(),
        deadline,
        floors);
  }
}
