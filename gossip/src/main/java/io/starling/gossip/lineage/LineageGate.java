package io.starling.gossip.lineage;

import io.starling.storage.id.NodeId;

/** What the handshake asks of a node's lineages, and tells them. Called on any thread. */
public interface LineageGate {
  /** Keeps no lineages, and admits every peer. */
  LineageGate OPEN = new LineageGate() {};

  /** Whether a peer knows another process with this node's id. */
  enum Twin {
    NONE,
    /** One is connected, but it may have ended before this one began. */
    UNCERTAIN,
    RUNNING
  }

  /**
   * What an authenticated peer has said.
   *
   * @param theirs the peer's own lineage
   * @param ofThisNode the latest lineage that the peer knows of this node
   * @param unconfirmed whether the peer knows that only from disks
   */
  record Testimony(
      NodeId peer, Lineage theirs, Lineage ofThisNode, boolean unconfirmed, Twin twin) {}

  /** This directory's lineage, as far as it is on disk. */
  default Lineage own() {
    return Lineage.NONE;
  }

  default Lineage witnessed(NodeId peer) {
    return Lineage.NONE;
  }

  /**
   * Whether the witnessed lineage is known only from disks, so that it may belong to the time after
   * the peer's snapshot. Always false below feature level 5.
   */
  default boolean isUnconfirmed(NodeId peer) {
    return false;
  }

  /** Whether this node follows the peer if that has diverged, as after a restore. */
  default boolean mayGiveWayTo(NodeId peer) {
    return false;
  }

  /** Whether this node takes connections at all. */
  default boolean isOpen() {
    return true;
  }

  /** Whether this process has had a connection to a peer. Until then it is only a copy. */
  default boolean hasJoined() {
    return true;
  }

  /** A handshake with a peer of this lineage has succeeded; false if it must end all the same. */
  default boolean admit(NodeId peer, Lineage lineage) {
    return true;
  }

  default void testified(Testimony testimony) {}
}
