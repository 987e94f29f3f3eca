package io.starling.node.replication.protocol;

import io.starling.antientropy.copy.DetachedCopy;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.storage.segment.SegmentStore;

/**
 * The file of a copy that is about to be filled, made outside the loop. Whoever asked for it
 * begins, adopts or discards it, once, in its loop.
 */
public interface PreparedLoad {
  /**
   * Begins the copy in it; if there is a copy meanwhile, or what the journal holds of an earlier
   * one matters, the ordinary one instead.
   *
   * @throws io.starling.storage.segment.StoreFullException if there is no room for it
   */
  SegmentCopy begin();

  /**
   * The empty store, for a worker to fill. A restart finds nothing of it before it is adopted.
   *
   * @throws io.starling.storage.segment.StoreFullException if there is no room for it
   */
  SegmentStore store();

  /** Like {@link #begin}, with the entries that were put into the {@link #store}. */
  SegmentCopy adopt(DetachedCopy filled);

  /** Gives it up: nothing is left of it. */
  void discard();
}
