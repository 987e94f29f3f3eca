package io.starling.node.control;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.shard.SegmentSnapshot;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the controller may skip work because the cluster is idle
 * (docs/design/control.md#idle-clusters).
 */
final class IdleDetector {
  /** Measured rates decay, and placement's short waits end, within this time. */
  private static final Duration SETTLING = Duration.ofSeconds(10);

  /** Health checks and monitoring send fewer commands to a node. */
  private static final double COMMANDS_PER_SECOND_MAX = 20;

  /** A few commands can be expensive. */
  private static final double CPU_UTILISATION_MAX = 0.2;

  /** Both are well below the six seconds after which the balancer distrusts a silent node. */
  private static final int ROUNDS_PER_REPORT = 2;

  private static final int ROUNDS_PER_PLAN = 4;

  private final ControllerInput input;
  private @Nullable State state;
  private long activeAtNanos;
  private boolean idle;
  private long idleRounds;

  private record State(
      List<Member> members,
      List<Configuration> configurations,
      List<SegmentSnapshot> segments,
      boolean paused) {}

  IdleDetector(ControllerInput input) {
    this.input = input;
  }

  /**
   * Returns whether the cluster is idle. Any change or work ends that at once.
   *
   * @param hasWork whether this node serves commands, or has a move to make
   * @param paused whether an operator has paused its moves
   */
  boolean observe(boolean hasWork, boolean paused, long nowNanos) {
    State previous = state;
    state = hasWork ? null : stateIfQuiet(paused);
    if (state == null || !state.equals(previous)) {
      activeAtNanos = nowNanos;
      idleRounds = 0;
    }
    idle = nowNanos - activeAtNanos >= SETTLING.toNanos();
    return idle;
  }

  private @Nullable State stateIfQuiet(boolean paused) {
    List<Member> members = input.members();
    for (Member member : members) {
      if (input.isStopping(member.nodeId())) {
        return null;
      }
    }
    List<NodeStatus> statuses = input.statuses();
    for (NodeStatus status : statuses) {
      if (isActive(status.report())) {
        return null;
      }
    }
    return statuses.size() < members.size()
        ? null
        : new State(members, input.configurations().all(), input.segments(), paused);
  }

  private static boolean isActive(NodeReport report) {
    return report.operationsPerSecond() > COMMANDS_PER_SECOND_MAX
        || report.utilisation().cpu() > CPU_UTILISATION_MAX
        || report.leave() != NodeLifecycle.STAYS
        || report.moves().underWay() > 0;
  }

  /** Counts a round of measurement. */
  void nextRound() {
    idleRounds += idle ? 1 : 0;
  }

  boolean shouldPublish() {
    return idleRounds % ROUNDS_PER_REPORT == 0;
  }

  boolean shouldPlan() {
    return idleRounds % ROUNDS_PER_PLAN == 0;
  }
}
