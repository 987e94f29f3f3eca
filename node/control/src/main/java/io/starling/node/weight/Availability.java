package io.starling.node.weight;

import io.starling.gossip.status.NodeLifecycle;

/** Whether a node wants new connections, and if not, why. */
public enum Availability {
  STARTING,
  SERVING,
  /** An operator drains the node. */
  DRAINING,
  /** The node is evacuated because it is likely to fail. */
  EVACUATING,
  STOPPING;

  /**
   * A node that is being emptied still forwards requests, so it stays in service as a last resort.
   *
   * @param anyNodeStays whether a live node is neither stopping nor being emptied
   */
  public static Availability of(NodeLifecycle lifecycle, boolean anyNodeStays) {
    return switch (lifecycle) {
      case STAYS -> SERVING;
      case STOPS -> STOPPING;
      case DRAINS, EVACUATES -> anyNodeStays ? DRAINING : SERVING;
      case AILS, YIELDS -> anyNodeStays ? EVACUATING : SERVING;
    };
  }
}
