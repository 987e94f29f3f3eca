package io.starling.chaos.simulation.check;

import io.starling.gossip.agreement.Accepted;
import io.starling.gossip.agreement.ChainState;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.id.NodeId;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * In which epoch each node has said something that others rely on: what it holds, or that it has
 * taken a write. After a crash it must still know that epoch, or have accepted it and so be wedged:
 * or else it would take writes of an older one that the others take for closed (I13).
 */
public final class EpochLedger {
  private final TreeMap<NodeId, TreeMap<Integer, Long>> spoken = new TreeMap<>();

  /** A node says something that others rely on. */
  public void spoke(NodeId node, int segment, long epoch) {
    spoken.computeIfAbsent(node, _ -> new TreeMap<>()).merge(segment, epoch, Math::max);
  }

  /** A node's disk went back in time, so it has forgotten what it said. */
  public void rolledBack(NodeId node) {
    spoken.remove(node);
  }

  /** A node starts again with what is on its disk. */
  public void restarted(NodeId node, SortedMap<Integer, SegmentRecord> records) {
    spoken
        .getOrDefault(node, new TreeMap<>())
        .forEach((segment, epoch) -> check(node, segment, epoch, records.get(segment)));
  }

  /** The latest epoch that it cannot go back behind. */
  private static long boundTo(ChainState chain) {
    Accepted accepted = chain.accepted();
    return accepted == null ? chain.known().epoch() : accepted.value().epoch();
  }

  private static void check(NodeId node, int segment, long epoch, @Nullable SegmentRecord record) {
    if (record == null || boundTo(record.chain()) < epoch) {
      throw new InvariantViolatedException(
          Invariant.I13,
          segment,
          node + " sent messages in epoch " + epoch + " but its record is " + record);
    }
  }
}
