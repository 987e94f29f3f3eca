package io.starling.node.cleanup;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.keyspace.CommandView;
import io.starling.storage.entry.Key;

/** Writes removals that no client asked for, on the primary of one segment. */
public interface RemovalWriter {
  int segment();

  /** Whether clients may have cached its keys, and so do not find them expired by reading them. */
  default boolean isTracked() {
    return false;
  }

  /** The primary's copy, without the changes that are still queued. */
  SegmentCopy copy();

  /** Whether this key is locked, or a change of it is queued or is part of a blocked write. */
  boolean isQueued(Key key);

  /** A view of the copy and all queued changes, in which to make the removals. */
  CommandView removalView();

  /**
   * Replicates the changes of a {@link #removalView} as one write.
   *
   * @param freedBytes the memory that they free or turn into garbage
   * @return false if nothing was written or queued; the caller tries again later
   */
  boolean writeRemovals(CommandView view, long freedBytes, int evictedKeys);
}
