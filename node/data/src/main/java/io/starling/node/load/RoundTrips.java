package io.starling.node.load;

import io.starling.storage.id.NodeId;
import java.util.Arrays;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How long an answer of each node takes, smoothed as TCP does it (RFC 6298): an eighth of each
 * sample. Holds nodes that a connection leads to.
 */
public final class RoundTrips {
  private static final int WEIGHT_OF_PAST = 7;

  /** The shortest round trip follows longer ones over about this many answers. */
  private static final int SHORTEST_SAMPLES = 256;

  private final TreeMap<NodeId, Long> smoothedNanos = new TreeMap<>();
  private final TreeMap<NodeId, Long> shortestNanos = new TreeMap<>();

  /** An answer of a node took so long; less than nothing is nothing. */
  public void took(NodeId peer, long nanos) {
    long sample = Math.max(0, nanos);
    shortestNanos.merge(
        peer, sample, (past, now) -> Math.min(now, past + (now - past) / SHORTEST_SAMPLES));
    smoothedNanos.merge(
        peer, sample, (past, now) -> (past * WEIGHT_OF_PAST + now) / (WEIGHT_OF_PAST + 1));
  }

  /** Nothing leads to the node any more. */
  public void forget(NodeId peer) {
    smoothedNanos.remove(peer);
    shortestNanos.remove(peer);
  }

  /**
   * The average round trip of a forwarded write when nothing queues; 0 without peers. The write
   * makes two: the mean one to its primary, and the median one to a majority.
   */
  public long distanceNanos() {
    long[] sorted = shortestNanos.values().stream().mapToLong(Long::longValue).sorted().toArray();
    if (sorted.length == 0) {
      return 0;
    }
    return (Arrays.stream(sorted).sum() / sorted.length + sorted[(sorted.length - 1) / 2]) / 2;
  }

  /** A copy. */
  public SortedMap<NodeId, Long> nanos() {
    return Collections.unmodifiableSortedMap(new TreeMap<>(smoothedNanos));
  }
}
