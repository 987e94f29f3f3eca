package io.starling.node.eviction;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.storage.eviction.EvictionPolicy;
import java.util.Collection;

/**
 * Tells whether the primaries of a loop hold a larger share of its keys than of its new keys. Their
 * keys are then older than those of other nodes, and should go first. Without this, a primary of an
 * older release, which evicts the whole excess by itself, would run out of keys and refuse writes.
 */
final class EvictionBalance {
  /** Applied at each tick, so that about a second is remembered. */
  private static final double DECAY = 0.98;

  private static final double TOLERANCE = 0.05;

  /** With fewer keys a single victim would be more than the correction. */
  private static final int LED_KEYS_MIN = 64;

  private long epochs;
  private long ledAddedBefore;
  private long allAddedBefore;
  private double ledRate;
  private double allRate;
  private boolean leadsTooMany;

  /** To be called at each tick with all segments of the loop. */
  void update(Collection<EvictableSegment> segments, EvictionPolicy policy) {
    long ledKeys = 0;
    long allKeys = 0;
    long ledAdded = 0;
    long allAdded = 0;
    long epochsBefore = epochs;
    epochs = 0;
    for (EvictableSegment segment : segments) {
      epochs += segment.configuration().epoch();
      SegmentCopy copy = segment.memberCopy();
      if (copy != null) {
        long keys = VictimPool.evictableKeys(segment, policy);
        long added = copy.keysAdded();
        allKeys += keys;
        allAdded += added;
        ledKeys += segment.isPrimary() ? keys : 0;
        ledAdded += segment.isPrimary() ? added : 0;
      }
    }
    // After a role change, the previous totals describe different copies.
    if (epochs == epochsBefore) {
      ledRate = DECAY * ledRate + Math.max(0, ledAdded - ledAddedBefore);
      allRate = DECAY * allRate + Math.max(0, allAdded - allAddedBefore);
    }
    ledAddedBefore = ledAdded;
    allAddedBefore = allAdded;
    leadsTooMany =
        ledKeys >= LED_KEYS_MIN
            && allRate >= 1
            && (double) ledKeys / allKeys > ledRate / allRate + TOLERANCE;
  }

  boolean leadsTooMany() {
    return leadsTooMany;
  }
}
