package io.starling.storage.chronicle;

import java.util.NavigableMap;
import java.util.function.IntPredicate;

/**
 * Shrinks the stores of one event loop, and completes resizes that no write drives. Works on one
 * store at a time, which limits the extra disk space. Confined to that loop.
 */
public final class StoreMaintenance {
  private static final int VISITS_PER_STEP_MAX = 32;

  private final NavigableMap<Integer, ChronicleSegmentStore> stores;
  private final IntPredicate owned;
  private int nextSegment;

  StoreMaintenance(NavigableMap<Integer, ChronicleSegmentStore> stores, IntPredicate owned) {
    this.stores = stores;
    this.owned = owned;
  }

  /**
   * Copies about 1 MiB at most. May change the slice count of a store, so never call it in a scan.
   *
   * @param nowNanos monotonic
   * @return whether a resize is under way
   */
  public boolean step(long nowNanos) {
    int visits = 0;
    for (ChronicleSegmentStore store : stores.tailMap(nextSegment).values()) {
      nextSegment = store.segment();
      if (owned.test(nextSegment) && (++visits > VISITS_PER_STEP_MAX || store.maintain(nowNanos))) {
        return visits <= VISITS_PER_STEP_MAX;
      }
    }
    nextSegment = 0;
    return false;
  }
}
