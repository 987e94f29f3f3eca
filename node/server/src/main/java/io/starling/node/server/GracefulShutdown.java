package io.starling.node.server;

import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.Membership;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.control.placement.StopQuorum;
import io.starling.node.controlloop.Leavers;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands this node's primary roles to other nodes before it stops, and the copies without which a
 * segment would lose its majority.
 */
record GracefulShutdown(
    NodeId self,
    PlacementReconciler reconciler,
    Leavers leavers,
    Membership membership,
    KnownConfigurations configurations) {
  private static final Logger LOG = LoggerFactory.getLogger(GracefulShutdown.class);
  private static final int LOOK_AGAIN_MILLIS = 20;

  /**
   * Returns when that is done, when there is nobody to take them, or when time is up.
   *
   * @param notice the least time to take, so that load balancers see the drain while the ports are
   *     open
   * @param restart how long the peers should wait for this node beyond their grace time
   */
  void run(Duration notice, Duration restart, long deadlineNanos) {
    long noticeEndNanos = System.nanoTime() + notice.toNanos();
    if (notice.isPositive()) {
      LOG.info("Reporting drain to load balancers for up to {} s", notice.toSeconds());
    }
    // Nobody should wait for copies that were to leave this node anyway.
    Duration awaited = reconciler.own().drains() ? Duration.ZERO : restart;
    // A node without time to hand anything over begins no move.
    if (deadlineNanos - System.nanoTime() > TimeUnit.MILLISECONDS.toNanos(LOOK_AGAIN_MILLIS)) {
      reconciler.leave(NodeLifecycle.STOPS);
    }
    leavers.announce(awaited);
    try {
      while (System.nanoTime() - deadlineNanos < 0
          && membership.members().stream().map(Member::nodeId).anyMatch(this::mayTakeOver)
          && (configurations.primariesOf(self) > 0 || neededCopies() > 0)) {
        TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN_MILLIS);
      }
      long now = System.nanoTime();
      TimeUnit.NANOSECONDS.sleep(Math.min(noticeEndNanos - now, deadlineNanos - now));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    LOG.info("Stopping while still primary for {} segment(s)", configurations.primariesOf(self));
    long needed = neededCopies();
    if (needed > 0) {
      LOG.warn(
          "{} segment(s) lose their majority until a stopped node returns; raise stop-timeout, or drain nodes before stopping several",
          needed);
    }
  }

  private long neededCopies() {
    return StopQuorum.of(
            membership.members(),
            node -> node.equals(self) ? NodeLifecycle.STOPS : reconciler.leaveOf(node))
        .waitingAt(self, configurations.members());
  }

  private boolean mayTakeOver(NodeId node) {
    return !node.equals(self) && !reconciler.leaveOf(node).isLeaving();
  }
}
