package io.starling.node.replication;

import io.starling.node.replication.protocol.ReplicaMessage.EvictionWanted;
import io.starling.node.replication.protocol.ReplicaOutput;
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

  private final ReplicaOutput output;
  private final RandomGenerator random;
  private final TreeMap<NodeId, Sent> sent = new TreeMap<>();

  EvictionRequests(ReplicaOutput output, RandomGenerator random) {
    this.output = output;
    this.random = random;
  }

  /**
   * @param quota the bytes to evict from so many keys; half is requested, because evictions that
   *     are on their way do not show yet
   */
  void send(
      Collection<Replica> replicas, EvictionPolicy policy, LongUnaryOperator quota, long nowNanos) {
    sent.values().removeIf(request -> nowNanos - request.atNanos() >= TIMEOUT_NANOS);
    TreeMap<NodeId, List<Replica>> byPrimary = new TreeMap<>();
    for (Replica replica : replicas) {
      if (!replica.isPrimary() && VictimPool.evictableKeys(replica, policy) > 0) {
        NodeId primary = replica.configuration().primary();
        byPrimary.computeIfAbsent(primary, unused -> new ArrayList<>()).add(replica);
      }
    }
    byPrimary.forEach(
        (primary, backups) -> {
          long keys = backups.stream().mapToLong(it -> VictimPool.evictableKeys(it, policy)).sum();
          long tombstones = backups.stream().mapToLong(it -> it.ownCopy().tombstoneCount()).sum();
          long bytes = Math.ceilDiv(quota.applyAsLong(keys), 2);
          Sent last = sent.get(primary);
          if (bytes > 0 && (last == null || last.tombstones() != tombstones)) {
            Replica via = VictimPool.draw(backups, policy, random);
            output.send(
                primary, new EvictionWanted(via.segment(), via.configuration().epoch(), bytes));
            sent.put(primary, new Sent(nowNanos, tombstones));
          }
        });
  }
}
