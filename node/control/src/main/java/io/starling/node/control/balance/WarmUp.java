package io.starling.node.control.balance;

import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.migration.Clients;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * How many primary roles a node may be filled with. A new process answers slowly, because its code
 * is not compiled yet. So it first serves as a backup, and then gets its share of the roles evenly
 * over the time that the settings give. The {@code Mover} holds them back while its clients wait.
 *
 * <pre>
 * COLD    -> WARMING: it has been there for a while, has ended its scratch load, and holds some
 *                     copies
 * WARMING -> WARM:    the time has passed, not counting that in which it was full, or the
 *                     roles were slow to arrive
 * any     -> COLD:    it has started again, or ails
 * </pre>
 *
 * A cluster of which nobody asks anything does not wait for that, nor does one that is told not to.
 */
final class WarmUp {
  private static final Duration COLD = Duration.ofSeconds(10);

  /** A role with the very first copy can stall its requests for longer than a lease. */
  private static final int COPIES_MIN = 8;

  /** In a cluster with few segments, this part of a fair share of the roles will do. */
  private static final double COPIES_SHARE = 0.5;

  /** A node that gets no copies, because it is full, may still lead those that it has. */
  private static final Duration COLD_MAX = Duration.ofMinutes(1);

  /**
   * A new process uses up a quota of less than a core whatever its load, since the compilers take
   * what its loop leaves. With more than this share, the loop would keep them from finishing.
   */
  private static final double LOOP_SHARE_MAX = 0.6;

  /**
   * Of a fair share, while the compilers take the rest of such a quota. The code is half as fast
   * until they finish, and a loop that later fills the quota would never let them.
   */
  private static final double COMPILING_SHARE_MAX = 0.5;

  private static final double USED_UP = 0.95;

  /** A node that uses more has only a CPU request, and compiles on other processors. */
  private static final double QUOTA_USE_MAX = 1.1;

  /** Of a fair share. More roles on their way would come too late to heed that the node is full. */
  private static final double AHEAD_SHARE = 1.0 / 32;

  private static final int AHEAD_MIN = 2;

  /** Of no incarnation. */
  private static final Runner AILED = new Runner(Long.MIN_VALUE, 0, /* cold= */ true);

  private final Duration length;
  private final boolean hasBackups;
  private final PerNode<Runner> runners = new PerNode<>();
  private Map<NodeId, Integer> rolesOnTheirWay = Collections.emptySortedMap();
  private double fairShare;
  private long nowNanos;
  private boolean asked;

  /**
   * @param length from the first role that a node may have to its fair share; zero: no waiting
   */
  WarmUp(Duration length, int replicas) {
    this.hasBackups = replicas > 1;
    this.length = length;
  }

  /**
   * A process.
   *
   * @param sinceNanos when it was first seen, or ceased to be cold
   */
  private record Runner(long incarnation, long sinceNanos, boolean cold) {}

  /**
   * Takes what the nodes tell now.
   *
   * @param roles that there are for all of them together
   */
  void observe(List<NodeStatus> statuses, int roles, long atNanos) {
    if (length.isZero()) {
      return;
    }
    long elapsedNanos = atNanos - nowNanos;
    nowNanos = atNanos;
    fairShare = (double) roles / Math.max(1, statuses.size());
    asked =
        statuses.stream().mapToDouble(status -> status.report().operationsPerSecond()).sum()
            >= Clients.COMMANDS_MIN;
    for (NodeStatus status : statuses) {
      long incarnation = status.stamp().incarnation();
      Runner before = runners.get(status.nodeId());
      if (before == null || before.incarnation != incarnation) {
        runners.put(status.nodeId(), new Runner(incarnation, nowNanos, /* cold= */ true));
      } else if (before.cold && mayLead(status.report(), nowNanos - before.sinceNanos)) {
        runners.put(status.nodeId(), new Runner(incarnation, nowNanos, /* cold= */ false));
      } else if (!before.cold
          && isWarming(status.nodeId())
          && (isFull(status.report().load(), partOf(before)) || awaitsRoles(status.nodeId()))) {
        runners.put(
            status.nodeId(),
            new Runner(incarnation, before.sinceNanos + elapsedNanos, /* cold= */ false));
      }
    }
    runners.forgetAbsent(statuses);
  }

  private static boolean isFull(LoadReport load, double part) {
    double cores = load.capacity().cpu();
    if (cores >= 1 || load.loops().size() != 1) {
      return load.isSaturated();
    }
    double used = load.used().cpu() / cores;
    boolean usedUp = used >= USED_UP && used <= QUOTA_USE_MAX;
    return (usedUp && part >= COMPILING_SHARE_MAX)
        || (load.loops().getFirst().busy() >= LOOP_SHARE_MAX && (usedUp || load.isSaturated()));
  }

  private boolean awaitsRoles(NodeId node) {
    return rolesOnTheirWay.getOrDefault(node, 0) > Math.max(AHEAD_MIN, AHEAD_SHARE * fairShare);
  }

  /**
   * Takes the number of roles that this node has yet to pass to each other one. Those of other
   * sources do not count, so that one that is stuck holds nobody back.
   */
  void planned(Map<NodeId, Integer> roles) {
    rolesOnTheirWay = roles;
  }

  private boolean mayLead(NodeReport report, long coldNanos) {
    boolean hasCopies =
        !hasBackups || report.holdings().copies() >= Math.min(COPIES_MIN, COPIES_SHARE * fairShare);
    return !report.warming() && coldNanos >= (hasCopies ? COLD : COLD_MAX).toNanos();
  }

  /** It is cold when it is next observed. */
  void ails(NodeId node) {
    runners.put(node, AILED);
  }

  /** How many primary roles a node may be given, those that it has included. */
  int rolesMax(NodeId node) {
    if (!asked || length.isZero()) {
      return Integer.MAX_VALUE;
    }
    Runner runner = runners.get(node);
    if (runner == null || runner.cold) {
      return 0;
    }
    double part = partOf(runner);
    return part >= 1 ? Integer.MAX_VALUE : 1 + (int) (part * fairShare);
  }

  private double partOf(Runner warming) {
    return (double) (nowNanos - warming.sinceNanos) / length.toNanos();
  }

  /** Whether a node may be given more later. */
  boolean isWarming(NodeId node) {
    return rolesMax(node) < Integer.MAX_VALUE;
  }
}
