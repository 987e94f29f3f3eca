package io.starling.node.keyspace;

import io.starling.antientropy.copy.Census;
import io.starling.antientropy.copy.KeyPage;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.command.SegmentView;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * One step of a scan of one space: the heads in the copy, merged with those that are only changes
 * so far.
 *
 * @param space perhaps {@link Census#ANY_SPACE}
 * @param wanted is given stored keys
 */
record SpaceScan(Overlay entries, long space, BiPredicate<Key, EntryHeader> wanted) {
  /** Returns stored keys in scan order. */
  SegmentView.ScanStep from(long cursor, int count) {
    KeyPage stored =
        entries.hidesCopy()
            ? new KeyPage(List.of(), 0, 0)
            : entries
                .copy()
                .scan(
                    space,
                    cursor,
                    count,
                    (key, header) -> entries.find(key) == null && wanted.test(key, header));
    entries.budget().charge(stored.cost());
    long end = stored.nextCursor() == 0 ? ScanOrder.END : stored.nextCursor();
    List<Key> keys = new ArrayList<>();
    int visited = 0;
    long previous = -1;
    for (Key key : changedBetween(ScanOrder.stopOf(cursor), end)) {
      EntryHeader header = entries.peek(key);
      if (header == null || !header.isHead()) {
        continue;
      }
      if (visited++ >= Math.max(1, count) && position(key) != previous) {
        end = position(key);
        break;
      }
      previous = position(key);
      if (wanted.test(key, header)) {
        keys.add(key);
      }
    }
    for (Key key : stored.keys()) {
      if (position(key) < end) {
        keys.add(key);
      }
    }
    keys.sort(Comparator.comparingLong(SpaceScan::position));
    return new SegmentView.ScanStep(keys, end == ScanOrder.END ? 0 : end);
  }

  private List<Key> changedBetween(long from, long end) {
    List<Key> keys = new ArrayList<>();
    entries.forEachChangedKey(key -> {
      if (position(key) >= from
          && position(key) < end
          && (space == Census.ANY_SPACE || StoredKeys.spaceOf(key) == space)) {
        keys.add(key);
      }
    });
    entries.budget().charge(2L * keys.size());
    return keys.stream().distinct().sorted(Comparator.comparingLong(SpaceScan::position)).toList();
  }

  private static long position(Key key) {
    return ScanOrder.stopOf(ScanOrder.positionOf(key.placementHash()));
  }
}
