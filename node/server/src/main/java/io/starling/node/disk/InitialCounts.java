package io.starling.node.disk;

import io.starling.antientropy.copy.CountedStore;
import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.SegmentTasks;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the trees and counts of the recovered stores while the rest of the node is built. No one
 * may change or close a store between {@link #start} and {@link #finish}.
 */
final class InitialCounts {
  /** From this many on, most of the count runs in optimised code. */
  private static final long LONG_COUNT_ENTRIES = 4_000_000;

  private final Map<Integer, CountedStore> counted = new ConcurrentHashMap<>();
  private volatile @Nullable SegmentTasks running;
  private volatile long entries;

  void start(StoreCatalogue stores) {
    entries = stores.stores().values().stream().mapToLong(SegmentStore::entryCount).sum();
    running =
        SegmentTasks.start(
            "starling-count",
            stores.stores().keySet(),
            segment ->
                stores
                    .find(segment)
                    .flatMap(CountedStore::of)
                    .ifPresent(store -> counted.put(segment, store)));
  }

  /** Blocks until all stores are counted. Does nothing unless a count is under way. */
  void finish() {
    SegmentTasks tasks = running;
    if (tasks != null) {
      if (entries >= LONG_COUNT_ENTRIES) {
        tasks.finish();
      } else {
        // Leaves a processor to the compiler: the scan is slow until it is optimised.
        tasks.await();
      }
      running = null;
    }
  }

  /** Removes the count of a store that is about to change, and returns it if there was one. */
  Optional<CountedStore> take(int segment) {
    finish();
    return Optional.ofNullable(counted.remove(segment));
  }
}
