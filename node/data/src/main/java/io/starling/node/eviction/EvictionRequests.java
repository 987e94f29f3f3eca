package io.starling.node.eviction;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Asks other nodes to evict from the segments that this loop holds as a backup. A node is asked
 * again only when tombstones have arrived from it, or after a timeout: otherwise a slow link would
 * have the same excess evicted many times.
 */
final class EvictionRequests {
  /** How long a request is valid. */
  static final long TIMEOUT_NANOS = 200_000_000;

  private record Sent(long atNanos, long tombstones) {}

  private final RandomGenerator random;
  private final TreeMap<NodeId, Sent> sent = new TreeMap<>();

  EvictionRequests(RandomGenerator random) {
    this.random = random;
  }

  /**
   * @param share the bytes to evict from so many keys; half is requested, because evictions that
   *     are on their way do not show yet
   */
  void send(
      Collection<EvictableSegment> segments,
      EvictionPolicy policy,
      LongUnaryOperator share,
      long nowNanos) {
    sent.values().removeIf(request -> nowNanos - request.atNanos() >= TIMEOUT_NANOS);
    TreeMap<NodeId, List<EvictableSegment>> byPrimary = new TreeMap<>();
    for (EvictableSegment segment : segments) {
      if (!segment.isPrimary() && VictimPool.evictableKeys(segment, policy) > 0) {
        NodeId primary = segment.configuration().primary();
        byPrimary.computeIfAbsent(primary, _ -> new ArrayList<>()).add(segment);
      }
    }
    byPrimary.forEach((primary, backups) -> {
      long keys = backups.stream().mapToLong(it -> VictimPool.evictableKeys(it, policy)).sum();
      long tombstones = backups.stream().mapToLong(EvictionRequests::tombstoneCount).sum();
      long bytes = Math.ceilDiv(share.applyAsLong(keys), 2);
      Sent last = sent.get(primary);
      if (bytes > 0 && (last == null || last.tombstones() != tombstones)) {
        VictimPool.draw(backups, policy, random).requestEviction(bytes);
        sent.put(primary, new Sent(nowNanos, tombstones));
      }
    });
  }

  private static long tombstoneCount(EvictableSegment segment) {
    SegmentCopy copy = segment.memberCopy();
    return copy == null ? 0 : copy.tombstoneCount();
  }
}
