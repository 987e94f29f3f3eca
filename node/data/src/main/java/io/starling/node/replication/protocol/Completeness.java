package io.starling.node.replication.protocol;

/**
 * Whether a copy is the state after a prefix of the segment's history
 * (docs/design/replication.md#complete-copies). Only epochs of feature level 2 act on it.
 */
public enum Completeness {
  COMPLETE,
  /** It has gaps, but what it holds came from a copy that was complete. */
  CATCHING_UP,
  /** It has gaps, and no complete copy need exist: it is damaged, or part of a merge. */
  PARTIAL;

  /** The weaker of two claims. */
  public Completeness and(Completeness other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
