package io.starling.node.replication;

import io.starling.gossip.agreement.AgreementMessage.Propose;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.lease.HeldLease;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A replica's behaviour during one epoch. A role never outlasts its epoch. */
sealed interface Role permits Follower, EpochRecovery, Leader {
  /** Handles a message of this epoch. */
  void receive(NodeId from, ReplicaMessage message);

  /** Does the work that is due. */
  void tick();

  /** See {@link Replica#hasWork}. */
  default boolean hasWork() {
    return true;
  }

  /** Whether it has no work but to read, write and wait for a copy to arrive. */
  default boolean isSteady() {
    return !hasWork();
  }

  /** The members to ask for a lease now; empty if this node should not lead. */
  default List<NodeId> grantorsToAsk() {
    return List.of();
  }

  /** A member has granted this node the lease until then, on this node's clock. */
  default void leaseGrantedBy(NodeId member, long trustedUntilNanos) {}

  /** This node's leases that stay valid in the next epoch; null if none. */
  default @Nullable HeldLease leaseFor(Configuration next) {
    return null;
  }

  /** The primary has asked for a lease, but the copy is suspect or the epoch is not on disk. */
  default void refusedLease() {}

  /** A configuration has been proposed. */
  default void proposed(NodeId from, Propose propose) {}

  /** This epoch, or its acceptance, is now on disk. */
  default void epochBecameDurable() {}

  /** The connection to a node broke. */
  default void disconnected(NodeId peer) {}

  /** See {@link Replica#setTarget}. */
  default void setTarget(TargetConfiguration target) {}

  /** See {@link Replica#moveProgress}. */
  default @Nullable MoveProgress progress() {
    return null;
  }

  /** See {@link Replica#learners}. */
  default List<NodeId> learners() {
    return List.of();
  }

  /** The copy was dropped or lost damaged entries, so running synchronisations are invalid. */
  default void copyChanged() {}

  /** The epoch is over: answers all waiting requests and releases all permits. */
  void end(String reason);
}
