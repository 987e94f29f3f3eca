package io.starling.gossip.status;

/**
 * A node's intention to stay in the cluster or leave it. The constant names are stored in the data
 * directory and must not change.
 */
public enum NodeLifecycle {
  /** Active: accepts replicas and primary roles. */
  STAYS,
  /** Shutting down: hands over its primary roles and keeps its replicas. */
  STOPS,
  /** Draining: moves its primary roles and replicas to other nodes. */
  DRAINS,
  /**
   * Degraded, with a failure predicted: hands over its primary roles first, then its replicas as
   * far as other nodes have capacity.
   */
  AILS,
  /** Forced drain: like {@link #DRAINS}, but a replica that fits nowhere else is dropped. */
  EVACUATES,
  /**
   * Has an {@link Ailment}: hands over its primary roles at once. It keeps its replicas, and takes
   * those that a segment lacks or that add a zone.
   */
  YIELDS;

  /** Whether the node has chosen it by its health, and no operator. */
  public boolean isForHealth() {
    return this == AILS || this == YIELDS;
  }

  /** Whether it takes no primary roles, and no load. */
  public boolean isLeaving() {
    return this != STAYS;
  }

  /** Whether it accepts the copies that segments need. */
  public boolean takesCopies() {
    return this == STAYS || this == YIELDS;
  }

  /** Whether its copies go elsewhere. */
  public boolean drains() {
    return this == DRAINS || this == AILS || this == EVACUATES;
  }
}
