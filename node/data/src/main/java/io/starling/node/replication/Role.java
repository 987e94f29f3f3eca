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

/**
 * What a replica is during one epoch. A role is made when the epoch is adopted and ends with it.
 */
sealed interface Role permits Follower, EpochRecovery, Leader {
  /** Takes a message of this epoch. */
  void receive(NodeId from, ReplicaMessage message);

  /** Lets time pass. */
  void tick();

  /** See {@link Replica#hasWork}. */
  default boolean hasWork() {
    return true;
  }

  /** Whether it has no work but to read, write and wait for a copy to arrive. */
  default boolean isSteady() {
    return !hasWork();
  }

  /** The others to be asked for their lease now; empty if this node should not lead. */
  default List<NodeId> grantorsToAsk() {
    return List.of();
  }

  /** A member has lent this node the segment until then, on this node's clock. */
  default void leaseGrantedBy(NodeId member, long trustedUntilNanos) {}

  /** What this node holds of leases that count in the next epoch; null if nothing. */
  default @Nullable HeldLease leaseFor(Configuration next) {
    return null;
  }

  /** The primary has asked for a lease, and the copy or the disk is not fit for that. */
  default void refusedLease() {}

  /** A configuration is put to the vote. */
  default void proposed(NodeId from, Propose propose) {}

  /** It is on disk that this epoch is known, or was accepted. */
  default void epochBecameDurable() {}

  /** The connection to a node broke. */
  default void disconnected(NodeId peer) {}

  /** Where this segment should be; only a serving primary works towards it. */
  default void aimAt(TargetConfiguration aim) {}

  /** How far the segment has come on its way elsewhere, as its primary; null if it stays. */
  default @Nullable MoveProgress progress() {
    return null;
  }

  /** Who receives everything without being a member, as its primary knows. */
  default List<NodeId> learners() {
    return List.of();
  }

  /** The own copy was repaired by forgetting: what is under way with it compares what it was. */
  default void copyChanged() {}

  /** The epoch is over: answers everything that still waits and gives back what is held. */
  void end(String reason);
}
