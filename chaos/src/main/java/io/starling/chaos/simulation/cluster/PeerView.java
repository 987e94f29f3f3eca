package io.starling.chaos.simulation.cluster;

import io.starling.gossip.membership.Member;
import io.starling.storage.id.NodeId;
import java.util.List;

/** Who is there, as one node sees it. */
interface PeerView {
  /** Begins to look, when its process begins. */
  default void start() {}

  /** Something has come from a peer. */
  default void heard(NodeId peer, long nowNanos) {}

  /** A message about who is there has come. */
  default void receive(NodeId from, PeerMessage.Membership message) {}

  /** The live nodes, including this one. */
  List<Member> members(long nowNanos);

  /** The nodes that were heard within the last probe interval. */
  default List<NodeId> justHeard(long nowNanos) {
    return List.of();
  }

  /** Another node has just heard these. */
  default void heardOf(List<NodeId> nodes, long nowNanos) {}
}
