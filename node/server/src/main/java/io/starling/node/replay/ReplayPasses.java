package io.starling.node.replay;

import io.starling.storage.segment.SegmentStore;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/**
 * Divides the segments into groups that are replayed one after the other. A journal is in the order
 * of time, so it touches the pages of all its stores again and again. If those exceed the memory,
 * each is read many times; if they exceed what the kernel lets be dirty, written many times.
 */
public final class ReplayPasses {
  /** Each pass reads the whole journal. */
  private static final int PASSES_MAX = 32;

  /** Files have free room, and the journal passes through the page cache too. */
  private static final int MEMORY_TO_CACHED = 3;

  /** Linux starts to write back at a tenth of the memory. */
  private static final int MEMORY_TO_DIRTY = 16;

  private static final int PASSES_FOR_DIRTY_MAX = 8;

  private ReplayPasses() {}

  /**
   * @param stores by segment
   * @param memoryBytes that can cache files
   * @return at least one group
   */
  public static List<BitSet> of(Map<Integer, ? extends SegmentStore> stores, long memoryBytes) {
    long total = stores.values().stream().mapToLong(SegmentStore::usedBytes).sum();
    long dirtyBytes = Math.max(memoryBytes / MEMORY_TO_DIRTY, total / PASSES_FOR_DIRTY_MAX + 1);
    long cachedBytes = Math.max(memoryBytes / MEMORY_TO_CACHED, total / PASSES_MAX + 1);
    long passBytes = Math.min(dirtyBytes, cachedBytes);
    List<BitSet> passes = new ArrayList<>(List.of(new BitSet()));
    long bytes = 0;
    for (var store : stores.entrySet()) {
      if (bytes >= passBytes) {
        passes.add(new BitSet());
        bytes = 0;
      }
      passes.getLast().set(store.getKey());
      bytes += store.getValue().usedBytes();
    }
    return passes;
  }
}
