package io.starling.node.control.balance;

import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * How many primary roles nodes may be filled with. A process that has just begun answers slowly:
 * its code is not compiled yet, and copies come to it. It learns by serving, so it gets few roles
 * first, and more as it stays in time; all of them after the time that the settings give it.
 *
 * <pre>
 * COLD -> WARM:  it has been there for a while, has ended its scratch load, and its loops have
 *                come in time for some seconds
 * WARM -> WARM:  with each further calm while it may have twice as many; none more while it is late
 *                or has no CPU time left
 * any  -> COLD:  it has started again, or ails: well again, it gets its roles back step by step
 * </pre>
 *
 * A cluster of which nobody asks anything does not wait for that, nor does one that is told not to.
 */
final class WarmUp {
  private static final Duration COLD = Duration.ofSeconds(10);

  /** Of a loop: what is no later than that, or than the others' loops, is in time. */
  private static final double LATE_MILLIS = 50;

  private static final double LATER_THAN_OTHERS = 1.5;

  /** Of a node's CPU capacity. */
  private static final double FULL = 0.95;

  /** Commands a second of all nodes below which nobody is disturbed. */
  private static final double COMMANDS_MIN = 20;

  /** More than there are segments. */
  private static final int DOUBLINGS_MAX = 14;

  /**
   * Who gets nothing for longer passes for one that cannot be filled: see {@link UnderfilledNodes}.
   */
  private static final Duration CALM_MAX = Duration.ofMinutes(2);

  /** Of no incarnation. */
  private static final Runner AILED = new Runner(Long.MIN_VALUE, 0, 0);

  private final Duration length;
  private final PerNode<Runner> runners = new PerNode<>();
  private long calmNanos;
  private boolean asked;

  /**
   * @param length from the first role that a node may have to its fair share; zero: no waiting
   */
  WarmUp(Duration length) {
    this.length = length;
  }

  /**
   * A process.
   *
   * @param nextNanos when it may have more, if it is in time until then
   * @param doublings how often it was given more; before the first time it may have none
   */
  private record Runner(long incarnation, long nextNanos, int doublings) {}

  /**
   * Takes what the nodes tell now.
   *
   * @param roles that there are for all of them together
   */
  void observe(List<NodeStatus> statuses, int roles, long nowNanos) {
    if (length.isZero()) {
      return;
    }
    int doublings = doublingsTo(roles / Math.max(1, statuses.size()));
    calmNanos = Math.min(length.toNanos() / doublings, CALM_MAX.toNanos());
    asked =
        statuses.stream().mapToDouble(status -> status.report().operationsPerSecond()).sum()
            >= COMMANDS_MIN;
    double mean =
        statuses.stream()
            .mapToDouble(status -> status.report().load().loopLagMillis())
            .average()
            .orElse(0);
    double late = Math.max(LATE_MILLIS, LATER_THAN_OTHERS * mean);
    for (NodeStatus status : statuses) {

      Runner before = runners.get(status.nodeId());
      runners.put(
          status.nodeId(),
          before == null || before.incarnation != status.stamp().incarnation()
              ? new Runner(status.stamp().incarnation(), nowNanos + COLD.toNanos(), 0)
              : next(before, status.report(), late, nowNanos));
    }
    runners.forgetAbsent(statuses);
  }

  /** It is cold when it is next observed. */
  void ails(NodeId node) {
    runners.put(node, AILED);
  }

  private static int doublingsTo(int fairShare) {
    return Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, fairShare));
  }

  private Runner next(Runner before, NodeReport report, double lateMillis, long nowNanos) {
    if (report.warming()) {
      return before;
    }
    boolean late =
        report.load().loopLagMillis() > lateMillis
            || (before.doublings > 0 && isFull(report.load()));
    long calm = nowNanos + calmNanos;
    boolean isDue = nowNanos - before.nextNanos >= 0;
    if (before.doublings > DOUBLINGS_MAX || (late ? before.nextNanos - calm > 0 : !isDue)) {
      return before;
    }
    return new Runner(before.incarnation, calm, before.doublings + (late ? 0 : 1));
  }

  /** Its compilers would then take half of the CPU time that further roles need. */
  private static boolean isFull(LoadReport load) {
    return load.used().cpu() > FULL * load.capacity().cpu();
  }

  /** How many primary roles a node may be given, those that it has included. */
  int rolesMax(NodeId node) {
    Runner runner = runners.get(node);
    if (!asked || length.isZero() || (runner != null && runner.doublings > DOUBLINGS_MAX)) {
      return Integer.MAX_VALUE;
    }
    return runner == null ? 0 : (1 << runner.doublings) - 1;
  }

  /** Whether a node may be given more later. */
  boolean isWarming(NodeId node) {
    return rolesMax(node) < Integer.MAX_VALUE;
  }
}
