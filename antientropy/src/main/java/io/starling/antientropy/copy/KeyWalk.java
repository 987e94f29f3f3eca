package io.starling.antientropy.copy;

import io.starling.antientropy.merkle.ScanOrder;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.SegmentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * One step of a client's SCAN. The cursor is a position in scan order, so it means the same after
 * the store grew and on another node. Keys of one stop come in one step: therefore a key that is
 * there from the first step to the last is returned, whatever comes and goes beside it.
 *
 * <p>A store has no order within a slice, so a step reads at least one whole slice and keeps the
 * lowest positions. It visits {@code count} keys unless {@link #SLICES_MAX} slices did not hold as
 * many.
 */
final class KeyWalk {
  /** Slices read in one step at most. */
  static final int SLICES_MAX = 16;

  /** Keys visited in one step at most, but for those that share the last stop. */
  static final int COUNT_MAX = 10_000;

  private final SegmentStore store;
  private final Census census;
  private final long space;
  private final int count;
  private final BiPredicate<Key, EntryHeader> wanted;
  private final TreeMap<Long, List<Key>> found = new TreeMap<>();
  private long next;
  private long cost;

  KeyWalk(TrackedStore entries, long space, int count, BiPredicate<Key, EntryHeader> wanted) {
    this.store = entries.store();
    this.census = entries.census();
    this.space = space;
    this.count = Math.clamp(count, 1, COUNT_MAX);
    this.wanted = wanted;
  }

  KeyPage from(long cursor) {
    next = ScanOrder.stopOf(Math.clamp(cursor, 0, ScanOrder.END));
    skipEmptyLeaves();
    for (int slices = 0; slices < SLICES_MAX && next < ScanOrder.END; slices++) {
      readSlice(next);
      skipEmptyLeaves();
      if (found.size() >= count) {
        break;
      }
    }
    List<Key> keys = new ArrayList<>();
    found.values().forEach(keys::addAll);
    return new KeyPage(keys, next == ScanOrder.END ? 0 : next, cost);
  }

  private void skipEmptyLeaves() {
    int rank = (int) (next / ScanOrder.firstPosition(1));
    next = Math.max(next, ScanOrder.firstPosition(census.nextRank(space, rank)));
  }

  private boolean isInSpace(Key key, EntryHeader header) {
    return header.isHead() && (space == Census.ANY_SPACE || StoredKeys.spaceOf(key) == space);
  }

  private void readSlice(long from) {
    cost += ScanCost.SLICE;
    next = ScanOrder.sliceEnd(from, store.sliceCount());
    store.scan(
        ScanOrder.sliceAt(from, store.sliceCount()),
        (key, header, value) -> {
          long position = ScanOrder.stopOf(ScanOrder.positionOf(key.placementHash()));
          cost += ScanCost.ofVisit(key);
          if (position >= from && position < next && isInSpace(key, header)) {
            keep(position, key, header);
          }
          return true;
        });
  }

  private void keep(long position, Key key, EntryHeader header) {
    List<Key> keys = found.computeIfAbsent(position, _ -> new ArrayList<>(1));
    if (wanted.test(key, header)) {
      keys.add(key);
    }
    if (found.size() > count) {
      next = found.pollLastEntry().getKey();
    }
  }
}
