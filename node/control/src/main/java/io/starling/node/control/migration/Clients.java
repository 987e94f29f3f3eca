package io.starling.node.control.migration;

import io.starling.storage.id.NodeId;

/** What a {@link Mover} asks about the clients, to which its moves yield. */
public interface Clients {
  /** Commands a second of all nodes below which nobody is disturbed. */
  double COMMANDS_MIN = 20;

  /** Whether the cluster serves anybody who would notice a delay. */
  boolean arePresent();

  /** Whether requests queue at a node, or did a moment ago. */
  boolean waitAt(NodeId node);

  /** Whether a node has so little CPU time to spare that several moves would make them wait. */
  boolean keepBusy(NodeId node);

  /** Whether a segment moves because requests wait for one of its members. */
  boolean waitFor(int segment);

  /** A segment's recent work on this node, in any unit that is the same for all. */
  double workOf(int segment);
}
