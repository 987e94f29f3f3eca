package io.starling.gossip.lineage;

import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;

/**
 * What a node stores of lineages.
 *
 * @param witnessed the latest known lineage of each peer, the least recently changed first
 * @param repairing whether it may have taken part in segments or epochs that it has no record of
 * @param storedAtMillis when it was last stored after all segments had opened, in Unix time; 0 from
 *     release 0.4.0
 */
public record LineageRecord(
    Lineage own, Map<NodeId, Lineage> witnessed, boolean repairing, long storedAtMillis) {
  public static final LineageRecord NONE =
      new LineageRecord(Lineage.NONE, Collections.emptySortedMap(), false, 0);

  /** For how long the data directory has not changed; zero if that is unknown. */
  public Duration ageAt(long nowMillis) {
    return Duration.ofMillis(storedAtMillis == 0 ? 0 : nowMillis - storedAtMillis);
  }

  public Lineage of(NodeId peer) {
    return witnessed.getOrDefault(peer, Lineage.NONE);
  }
}
