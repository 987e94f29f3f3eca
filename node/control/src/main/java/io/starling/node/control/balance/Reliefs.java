package io.starling.node.control.balance;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.starling.forecast.shed.Move;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.LoopLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** This node's moves of {@link Priority#SATURATION} that are in progress. */
final class Reliefs {
  /** Of a saturated loop's work. */
  private static final double WHOLE_STEP_MIN = 0.45;

  /** After a small step, the peers' reports can lack only little. */
  private static final long SMALL_STEP_WAIT_NANOS = Duration.ofMillis(1_500).toNanos();

  /** Load that has just arrived brings requests that waited for this long. */
  private static final Duration BACKLOG = Duration.ofSeconds(4);

  private final TreeMap<Integer, Candidate> pending = new TreeMap<>();
  private final SegmentMemory memory;
  private @Nullable Long lastChangeNanos;
  private boolean lastStepWasSmall;
  private boolean saturated;

  Reliefs(SegmentMemory memory) {
    this.memory = memory;
  }

  /** Forgets the moves that were given up. */
  void observe(ProjectedCluster cluster) {
    saturated = cluster.report(cluster.input().self()).isSaturated();
    pending.values().removeIf(each -> !cluster.moves().contains(each.decision()));
  }

  void started(List<Candidate> ranked, ProjectedCluster cluster) {
    List<Move<NodeId>> step = new ArrayList<>();
    for (Candidate each : ranked) {
      if (each.priority() == Priority.SATURATION) {
        pending.put(each.segment(), each);
        if (isForPresent(each)) {
          step.add(each.decision().move());
        }
      }
    }
    if (!step.isEmpty()) {
      // Two small steps in a row may be a whole one.
      lastStepWasSmall =
          leftAfterChange(cluster.reported.gossipNanos(), cluster.reported) <= 0
              && isSmallStep(step, cluster);
      lastChangeNanos = cluster.reported.nowNanos;
    }
  }

  /** Whether moves leave most of the work of this node's busiest loop. */
  static boolean isSmallStep(List<Move<NodeId>> moves, ProjectedCluster cluster) {
    double moved = 0;
    for (Move<NodeId> move : moves) {
      moved += cluster.segmentLoad(move.segment()).latest().moved(move instanceof Move.PassRole);
    }
    double busiest = 0;
    for (LoopLoad loop : cluster.report(cluster.input().self()).loops()) {
      busiest = Math.max(busiest, loop.latest().work());
    }
    return moved < WHOLE_STEP_MIN * busiest;
  }

  /** A saturated backup has asked this primary to move its copy. */
  void startedForBackup(PendingDecision decision) {
    pending.put(
        decision.move().segment(), new Candidate(Priority.SATURATION, decision, Reason.NONE, null));
  }

  /** Returns whether a completed move was a relief. */
  boolean completed(PendingDecision decision, long nowNanos) {
    Candidate relief = pending.remove(decision.move().segment());
    if (relief == null || !relief.decision().equals(decision)) {
      return false;
    }
    lastChangeNanos = isForPresent(relief) ? Long.valueOf(nowNanos) : lastChangeNanos;
    return true;
  }

  private static boolean isForPresent(Candidate relief) {
    return relief.reason().kind() == Reason.Kind.LOAD;
  }

  private static boolean passesRole(Candidate relief) {
    return relief.decision().move() instanceof Move.PassRole;
  }

  /** Whether a configuration has the copy that a relief is moving. */
  boolean movesCopyInto(Configuration now) {
    Candidate relief = pending.get(now.segment());
    return relief != null && !passesRole(relief) && now.hasMember(relief.decision().target());
  }

  boolean isUrgent(int segment) {
    Candidate relief = pending.get(segment);
    // A copy for a surge that has come first is now what requests wait for.
    return relief != null && (isForPresent(relief) || saturated);
  }

  /** A hold for some time after a relief has moved present load from or to this node. */
  @Nullable Hold afterLoadMoved(Duration time, ProjectedCluster cluster) {
    return Obstacle.SETTLING.lasting(
        Math.max(
            leftAfterChange(time.toNanos(), cluster.reported),
            MILLISECONDS.toNanos(millisLeftAfterArrival(time, cluster))));
  }

  private long millisLeftAfterArrival(Duration time, ProjectedCluster cluster) {
    long nowMillis = cluster.reported.nowMillis;
    long left = memory.millisLeftAfterRelief(time, nowMillis);
    if (left <= 0) {
      return 0;
    }
    List<SegmentLoad> led =
        cluster.input().own().segments().stream().filter(SegmentLoad::primary).toList();
    double mean = led.stream().mapToDouble(each -> each.latest().here()).average().orElse(0);
    return led.stream()
        .filter(each -> each.latest().here() >= mean / 2)
        .mapToLong(each -> memory.millisLeftAfterRelief(each.segment(), time, nowMillis))
        .map(each -> Math.min(left, each))
        .max()
        .orElse(0);
  }

  /** A hold after any relief of one of this node's segments, from or to any member. */
  @Nullable Hold afterAnyRelief(Duration time, long nowMillis) {
    return Obstacle.SETTLING.lasting(
        MILLISECONDS.toNanos(memory.millisLeftAfterRelief(time, nowMillis)));
  }

  /** Whether copies that this node has chosen are on their way. */
  boolean movesCopies() {
    return pending.values().stream().anyMatch(each -> each.score() != null && !passesRole(each));
  }

  /** A hold while the backlog of moved load may remain, and reports may not show the move. */
  @Nullable Hold untilReported(ProjectedCluster cluster) {
    ReportedCluster reported = cluster.reported;
    long arrivalMillis = millisLeftAfterArrival(BACKLOG, cluster);
    return Obstacle.REPORTS_LAG.lasting(
        Math.max(
            leftAfterChange(
                lastStepWasSmall ? SMALL_STEP_WAIT_NANOS : reported.gossipNanos(), reported),
            MILLISECONDS.toNanos(arrivalMillis)));
  }

  private long leftAfterChange(long nanos, ReportedCluster reported) {
    return lastChangeNanos == null ? 0 : nanos - (reported.nowNanos - lastChangeNanos);
  }
}
