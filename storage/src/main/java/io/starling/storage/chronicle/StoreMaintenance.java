package io.starling.storage.chronicle;

import java.util.NavigableMap;
import java.util.function.IntPredicate;

/**
 * Shrinks the stores of one event loop, and completes resizes that no write drives. Shrinks one
 * store at a time, which limits the extra disk space. Confined to that loop.
 */
public final class StoreMaintenance {
  private static final int VISITS_PER_STEP_MAX = 32;

  /** A bulk load starts resizes faster than they would complete one at a time. */
  private static final int RESIZES_PER_STEP_MAX = 4;

  private final NavigableMap<Integer, ChronicleSegmentStore> stores;
  private final IntPredicate owned;
  private int nextSegment;

  StoreMaintenance(NavigableMap<Integer, ChronicleSegmentStore> stores, IntPredicate owned) {
    this.stores = stores;
    this.owned = owned;
  }

  /**
   * Copies about 1 MiB of each of a few stores. May change the slice count of a store, so never
   * call it in a scan.
   *
   * @param nowNanos monotonic
   * @return whether a resize is under way
   */
  public boolean step(long nowNanos) {
    int visits = 0;
    for (ChronicleSegmentStore store : stores.tailMap(nextSegment).values()) {
      nextSegment = store.segment();
      if (!owned.test(nextSegment)) {
        continue;
      }
      if (++visits > VISITS_PER_STEP_MAX) {
        return false;
      }
      if (store.maintain(nowNanos, /* starts= */ true)) {
        advanceOthers(nowNanos);
        return true;
      }
    }
    nextSegment = 0;
    return false;
  }

  private void advanceOthers(long nowNanos) {
    int advanced = 1;
    for (ChronicleSegmentStore store : stores.values()) {
      if (store.segment() != nextSegment
          && owned.test(store.segment())
          && store.maintain(nowNanos, /* starts= */ false)
          && ++advanced == RESIZES_PER_STEP_MAX) {
        return;
      }
    }
  }
}
