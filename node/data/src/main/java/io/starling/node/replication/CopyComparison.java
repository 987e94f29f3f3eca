package io.starling.node.replication;

import io.starling.storage.id.NodeId;

/**
 * The results of an operator's comparison of a segment's copies. Each replica's Merkle root is
 * compared with the primary's at a marker in the write stream, so writes need not pause. A copy
 * that differs is synchronised at once, as after any other comparison.
 */
public final class CopyComparison {
  private CopyComparison() {}

  /** The result for one copy. */
  public sealed interface Finding {
    /** The copy equals the primary's. */
    record Equal() implements Finding {}

    /**
     * The copy differed.
     *
     * @param leaves how many Merkle leaves differed, including those written before the answer
     *     came; 0 if only the version of the last flush differed
     */
    record Different(int leaves) implements Finding {}

    /** The comparison did not finish; a retry may succeed. */
    record NotCompared(String why) implements Finding {}
  }

  /**
   * Gets one finding for each copy, in the segment's loop, possibly before the call that asks for
   * them returns.
   */
  @FunctionalInterface
  public interface Listener {
    void compared(NodeId node, Finding finding);
  }
}
