package io.starling.chaos.simulation.cluster;

import io.starling.node.routing.ForwardMessage;
import io.starling.storage.id.NodeId;
import java.util.List;

/** Carries messages between nodes. */
interface Post {
  /** Takes a message to the process that a node runs now; it may be lost. */
  void send(Machine from, NodeId to, PeerMessage message);

  /**
   * Takes a message over the connection to a node: it arrives once, after all that was sent before
   * it; or the connection breaks, and both ends hear of that.
   *
   * @return false if there is no connection: it was certainly not sent
   */
  boolean sendConnected(Machine from, NodeId to, ForwardMessage message);

  /** Whether the link between two machines works both ways. */
  boolean reaches(Machine one, Machine other);

  /** Since when a link has delivered all messages; {@link Long#MAX_VALUE} if it does not. */
  long wellSinceNanos(Machine from, Machine to);

  /** A process has died, and its connections have ended. */
  void hungUp(NodeId node);

  /** The nodes that one may talk to: those that run on the machines now. */
  List<NodeId> addresses();

  List<Machine> machines();

  /** The place of a node in the network; -1 if it is on no machine any more. */
  int indexOf(NodeId node);

  /** Where a node stands; empty if nobody has said. */
  String zoneOf(NodeId node);
}
