package io.starling.node.loop;

import io.starling.gossip.transport.PeerTransport;
import io.starling.node.forwarding.DispatcherSettings;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.quota.NodeQuota;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaSettings;

/**
 * Dependencies shared by all event loops of a node.
 *
 * @param quota the node's memory and disk limits
 * @param listener called for each replica transition on the loop where it occurs; must not block
 */
public record LoopContext(
    NodeClock clock,
    PeerTransport transport,
    NodeDisk disk,
    NodeQuota quota,
    ReplicaSettings replicas,
    DispatcherSettings dispatcher,
    NodeMetrics metrics,
    NodeServices services,
    TransitionListener listener) {
  /** Hears of transitions, and of the end. */
  public interface TransitionListener {
    void happened(ReplicaEvent event);

    /** A loop has a measure that should not wait for the controller's next tick. */
    default void loadChanged() {}

    /** A loop has failed for a reason that nobody foresaw: the node must stop. */
    void failed(Throwable failure);
  }
}
