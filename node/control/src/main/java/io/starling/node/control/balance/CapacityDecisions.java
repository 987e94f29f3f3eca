package io.starling.node.control.balance;

import io.starling.forecast.capacity.CapacityInput;
import io.starling.forecast.capacity.CapacityPlan;
import io.starling.forecast.capacity.CapacityPlan.State;
import io.starling.forecast.capacity.CapacityPlan.Transfer;
import io.starling.forecast.capacity.CapacityRule;
import io.starling.forecast.capacity.TransferSpeed;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.node.control.balance.Reason.Kind;
import io.starling.node.control.capacity.CapacityText;
import io.starling.node.control.capacity.GossipedGrowth;
import io.starling.node.control.learned.LearnedValues;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent.Arrived;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the copies that {@link CapacityRule} plans, and measures how long copies take. It does
 * nothing on a node that does not forecast.
 */
final class CapacityDecisions {
  /** Between plans while no copy is due. */
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /**
   * Copies wait this long once they are due, since other nodes may be about to report growth too.
   */
  private static final Duration CONFIRMATION = Duration.ofSeconds(5);

  /** The rate at which a copy starts while clients are served. */
  private static final double UNMEASURED_BYTES_PER_SECOND = 2e6;

  private record Started(PendingDecision decision, long atNanos) {}

  private final BalancerState state;
  private final Duration horizon;
  private final CapacityRule<NodeId> rule;
  private final TreeMap<Integer, Started> started = new TreeMap<>();
  private TransferSpeed speed;
  private List<Candidate> candidates = List.of();
  private @Nullable BalancerInput latest;
  private @Nullable CapacityPlan<NodeId> plan;
  private @Nullable Long completedNanos;
  private long plannedNanos;
  private long dueSinceNanos;

  CapacityDecisions(BalancerState state) {
    this.state = state;
    this.horizon = state.horizons.isEmpty() ? Duration.ZERO : state.horizons.getLast();
    this.rule = new CapacityRule<>(state.policy, horizon);
    this.speed =
        TransferSpeed.limitedTo(state.policy.bandwidthBytesPerSecond())
            .assuming(UNMEASURED_BYTES_PER_SECOND);
  }

  /** Has the measured copy rate survive a restart. */
  void register(LearnedValues learned) {
    learned.register(
        "capacity.copy-bytes-per-second",
        1,
        1e12,
        () -> speed.bytesPerSecond(),
        saved -> speed = speed.assuming(saved));
  }

  /** Finds the candidates of this decision. */
  void observe(ProjectedCluster cluster) {
    if (!cluster.forecastsSpace()) {
      plan = null;
      return;
    }
    long nowNanos = cluster.reported.nowNanos;
    latest = cluster.input();
    started.values().removeIf(each -> !cluster.moves().contains(each.decision()));
    boolean recent = plan != null && !isDue() && nowNanos - plannedNanos < INTERVAL.toNanos();
    // This node's own report still counts a copy that has just left.
    if (recent
        || (completedNanos != null
            && nowNanos - completedNanos < UnreportedMoves.SIZE_DELAY.toNanos())) {
      return;
    }
    plannedNanos = nowNanos;
    if (!isDue()) {
      dueSinceNanos = nowNanos;
    }
    CapacityPlan<NodeId> next = plan(cluster).orElse(null);
    plan = next;
    if (next != null
        && !next.starting().isEmpty()
        && nowNanos - dueSinceNanos >= CONFIRMATION.toNanos()) {
      Reason reason =
          new Reason(
              Kind.FORECAST, CapacityText.reason(state.self, next, state.policy.confidence()));
      candidates =
          next.starting().stream().map(transfer -> candidate(transfer, reason, cluster)).toList();
    }
  }

  private static Candidate candidate(
      Transfer<NodeId> transfer, Reason reason, ProjectedCluster cluster) {
    Duration extraTime = Duration.ofNanos((long) (2e9 * transfer.doneSeconds()));
    return new Candidate(
        Priority.CAPACITY, cluster.decision(transfer.move(), extraTime), reason, null);
  }

  List<Candidate> candidates() {
    return candidates;
  }

  void started(List<Candidate> ranked, long nowNanos) {
    candidates = List.of();
    for (Candidate each : ranked) {
      if (each.priority() == Priority.CAPACITY) {
        started.put(each.segment(), new Started(each.decision(), nowNanos));
      }
    }
  }

  /**
   * What the rule would decide now; empty if this node is not forecast to fill. Changes nothing.
   */
  Optional<CapacityPlan<NodeId>> plan(ProjectedCluster cluster) {
    return cluster.forecastsSpace()
        ? rule.decide(
            cluster.view(),
            new CapacityInput<>(
                cluster::space,
                cluster.input().growth(),
                cluster.queuedCopies(),
                segment -> !cluster.isMoving(segment) && !state.memory.isIgnored(segment),
                speed))
        : Optional.empty();
  }

  private boolean isDue() {
    return plan != null && plan.state() == State.DUE;
  }

  /**
   * Another copy would take bandwidth, and a passed role would start a needed segment's cooldown.
   */
  boolean isDelayedBy(Move<NodeId> move) {
    return plan != null
        && isDue()
        && (move instanceof MoveCopy
            || plan.needed().stream().anyMatch(each -> each.move().segment() == move.segment()));
  }

  /** Whether the target of a copy would then be full before this node is. */
  boolean fillsTarget(Move<NodeId> move, ProjectedCluster cluster) {
    return move instanceof MoveCopy
        && cluster.forecastsSpace()
        && rule.hastensFilling(
            cluster.space(state.self),
            cluster.space(move.to()),
            cluster.input().growth().apply(move.segment()));
  }

  /**
   * Measures a copy that this node has sent. Copies that fill or drain a node mostly wait in line.
   */
  void arrived(Arrived arrived) {
    MigrationRequest copy = arrived.move().wanted();
    if (copy.kind() == MoveKind.BALANCE || copy.kind() == MoveKind.MANUAL) {
      speed = speed.measured((double) copy.bytes(), arrived.tookNanos() / 1e9);
    }
  }

  /**
   * Records a completed move. Returns whether it freed needed space, and must not be rolled back.
   */
  boolean completed(PendingDecision decision, long nowNanos) {
    Started own = started.remove(decision.move().segment());
    if (own == null || !own.decision().equals(decision)) {
      return relievesBackup(decision.move());
    }
    completedNanos = nowNanos;
    if (decision.wanted() == null) {
      speed = speed.measured(decision.bytes(), (nowNanos - own.atNanos()) / 1e9);
    }
    return true;
  }

  /** A backup's request has no reason, but its report shows whether it is filling. */
  private boolean relievesBackup(Move<NodeId> move) {
    BalancerInput around = latest;
    return around != null
        && move instanceof MoveCopy<NodeId> copy
        && !copy.from().equals(state.self)
        && around
            .report(copy.from())
            .map(report -> GossipedGrowth.of(report.load(), around.memoryCounts()))
            .filter(space -> space.secondsUntilFull(0) < (double) horizon.toSeconds())
            .isPresent();
  }
}
