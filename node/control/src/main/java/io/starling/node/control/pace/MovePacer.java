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
import io.starling.node.control.migration.WantedCopy;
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

  /**
   * For each core, the rate of copies for which requests wait: about a fifth of its time. Their
   * targets get every write while they are filled, so a slower copy would cost more.
   */
  private static final double RELIEF_RATE = 64e6;

  private static final double RELIEF_SECONDS_MIN = 30;

  /** With less time than this, there is none to find out whether the present pace will do. */
  private static final double MEASURE_SECONDS = 4;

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
  private double firmRate;

  /** Set once a firm deadline would be missed, and kept while there is one. */
  private boolean behind;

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
    cores = sample.cores();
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
    SortedMap<NodeId, Double> firm = firmRates(due.byTarget(), backlog.workByTarget(view));
    firmRate = firm.values().stream().mapToDouble(Double::doubleValue).sum();
    floors = floors(firm, view, limits.ceiling());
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
    return Math.max(RELIEF_SECONDS_MIN, backlog.bytes() / (RELIEF_RATE * cores));
  }

  /**
   * The rate to each target that its deadline needs; empty while the present pace will do. Copies
   * to one target start in no order of urgency, so the earliest deadline applies to all of them.
   */
  private SortedMap<NodeId, Double> firmRates(
      SortedMap<NodeId, Due> due, SortedMap<NodeId, Double> work) {
    MoveDeadline first =
        due.values().stream().map(Due::firm).reduce(MoveDeadline.NONE, MoveDeadline::orEarlier);
    behind =
        first.exists()
            && (behind || Math.max(MEASURE_SECONDS, backlog.secondsLeft()) > copySeconds(first));
    TreeMap<NodeId, Double> rates = new TreeMap<>();
    work.forEach((target, bytes) -> {
      MoveDeadline end = due.getOrDefault(target, Due.NONE).firm();
      if (behind && end.exists()) {
        rates.put(target, bytes / copySeconds(end));
      }
    });
    return rates;
  }

  /** This node's floor, then the highest of its targets'. */
  private List<Floor> floors(SortedMap<NodeId, Double> firm, PaceView view, double ceiling) {
    TreeMap<NodeId, Double> needed = new TreeMap<>(firm);
    List<NodeId> relieving =
        view.copies().stream()
            .filter(copy -> copy.urgent() && !copy.refused())
            .map(WantedCopy::target)
            .distinct()
            .toList();
    relieving.forEach(
        target -> needed.merge(target, RELIEF_RATE * cores / relieving.size(), Math::max));
    needed.replaceAll((target, least) -> Math.min(least, ceiling));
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

  private static double copySeconds(MoveDeadline end) {
    return Math.max(1, COPY_SHARE * end.seconds() - SWITCH_SECONDS);
  }

  /** The rate at which this node starts copies even if clients wait; 0 if they may hold it back. */
  public double requiredRate(PaceLimits limits) {
    return Math.min(limits.ceiling(), Math.max(firmRate, limits.floor()));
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

  private PaceLimit limit(PaceLimits limits, boolean yielding) {
    PaceLimit streams = pace.limit();
    if (streams == PaceLimit.CEILING || streams == PaceLimit.LEASE) {
      return streams;
    }
    if (firmRate > limits.floor()) {
      return PaceLimit.DEADLINE;
    }
    if (yielding && streams != PaceLimit.DEADLINE) {
      return limits.floor() > 0 ? PaceLimit.FLOOR : PaceLimit.CPU;
    }
    return streams;
  }

  /**
   * @param yielding whether moves wait to start because of clients
   */
  public PaceReport report(PaceLimits limits, boolean yielding) {
    return new PaceReport(
        (float) rate.present(),
        pace.isCopying() || !backlog.isEmpty() || yielding
            ? limit(limits, yielding)
            : PaceLimit.NONE,
        (float) limits.ceiling(),
        (float) Math.min(rate.lasting(), limits.ceiling()),
        backlog.bytes(),
        (float) backlog.secondsLeft(),
        deadline,
        floors);
  }
}
