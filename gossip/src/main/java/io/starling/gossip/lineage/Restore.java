package io.starling.gossip.lineage;

import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * That the nodes of a cluster have started from snapshots of different moments.
 *
 * @param atMillis when a node last noticed it, in Unix time
 * @param nodes those that noticed it, in ascending order
 */
public record Restore(long atMillis, List<NodeId> nodes) {
  /** For operators. */
  public static final String COST =
      "Each segment keeps what a majority of its members' snapshots has, or what was written since"
          + " the restore. Later writes and deletes are undone, and transactions across segments"
          + " and keys that were changing their segment can be incomplete";

  private static final Duration REPORTED_FOR = Duration.ofDays(1);

  /** The restore of the last day that these lineages tell of. */
  static Optional<Restore> in(Map<NodeId, Lineage> table, long nowMillis) {
    long since = Math.max(0, nowMillis - REPORTED_FOR.toMillis());
    List<NodeId> nodes =
        table.keySet().stream()
            .filter(node -> table.getOrDefault(node, Lineage.NONE).restoredAtMillis() > since)
            .sorted()
            .toList();
    long latest = table.values().stream().mapToLong(Lineage::restoredAtMillis).max().orElse(0);
    return nodes.isEmpty() ? Optional.empty() : Optional.of(new Restore(latest, nodes));
  }
}
