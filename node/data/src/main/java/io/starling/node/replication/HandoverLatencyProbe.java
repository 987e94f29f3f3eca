package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceReply;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * Delays a seal until the next members respond quickly. A segment is unavailable from the seal
 * until the next epoch opens, which takes several round trips and so grows with event loop lag on
 * any participant. After a timeout the seal proceeds anyway, so that the move finishes. A change of
 * members then still waits for replies within half a lease: slower members, such as nodes that have
 * just started, could not keep the next primary leased.
 *
 * <pre>
 * idle    -> probing: a handover is ready to seal
 * probing -> idle:    a reply was slow; retry after a pause
 * probing -> done:    all replies were fast, or the timeout expired
 * </pre>
 */
final class HandoverLatencyProbe {
  /** Of a lease: whoever needs longer for an answer is late. Leases are chosen for a network. */
  private static final int SOON_PART = 32;

  private static final int UNUSED_SOON_PART = 4;

  /** In leases, after which any moment is good. */
  private static final int TIMEOUT = 5;

  /** The same if the members change. */
  private static final int NEW_MEMBERS_TIMEOUT = 50;

  private static final int LEASABLE_PART = 2;

  /** Pauses in a lease. */
  private static final int PAUSE_PART = 6;

  private final ReplicaContext context;
  private final ReplicaReadinessCheck readinessCheck;
  private final List<NodeId> members;
  private boolean called;
  private boolean tried;
  private long calledAtNanos;
  private long triedSinceNanos;
  private long notBeforeNanos;

  HandoverLatencyProbe(ReplicaContext context, Configuration configuration) {
    this.context = context;
    this.members = configuration.members();
    this.readinessCheck = new ReplicaReadinessCheck(context, configuration);
    this.notBeforeNanos = context.nanos();
  }

  /** What was found is not true any more: the segment is to go elsewhere, or has been sealed. */
  void forget() {
    called = false;
    tried = false;
  }

  /** Whether it is not too early to try again. */
  boolean isDue() {
    return called || context.nanos() - notBeforeNanos >= 0;
  }

  /** Whether answers are waited for. */
  boolean isUnderWay() {
    return called;
  }

  /** Whether all of these have answered a call that was made a moment ago, and no earlier. */
  boolean hasJustHeard(List<NodeId> nodes) {
    return called && !isLate(SOON_PART, List.of()) && readinessCheck.isComplete(nodes);
  }

  private boolean isLate(int leasePart, List<NodeId> nodes) {
    long lease = context.settings().lease().grantedNanos();
    // No wait makes a far member answer sooner.
    long distance = nodes.stream().mapToLong(context::distanceNanos).max().orElse(0);
    long allowed = Math.min(lease / leasePart + distance, lease / LEASABLE_PART);
    return context.nanos() - calledAtNanos > allowed;
  }

  /** A node says that it holds its copy. */
  void answered(NodeId from, PresenceReply told) {
    readinessCheck.answered(from, told);
  }

  /**
   * Whether now is a good moment. If not, {@link #isUnderWay} tells whether that may soon change.
   *
   * @param concerned who will hold the segment, or lead it
   * @param idle whether no client is likely to wait for the seal
   */
  boolean isOver(List<NodeId> concerned, boolean idle) {
    long now = context.nanos();
    long lease = context.settings().lease().grantedNanos();
    if (!tried) {
      tried = true;
      triedSinceNanos = now;
    }
    if (!called) {
      called = true;
      calledAtNanos = now;
      readinessCheck.begin();
    }
    long waited = now - triedSinceNanos;
    int soonPart = idle ? UNUSED_SOON_PART : SOON_PART;
    boolean late = isLate(waited > TIMEOUT * lease ? LEASABLE_PART : soonPart, concerned);
    int timeout = members.containsAll(concerned) ? TIMEOUT : NEW_MEMBERS_TIMEOUT;
    if ((!late && readinessCheck.isComplete(concerned)) || waited > timeout * lease) {
      return true;
    }
    if (late) {
      called = false;
      notBeforeNanos = now + lease / PAUSE_PART;
    }
    return false;
  }
}
