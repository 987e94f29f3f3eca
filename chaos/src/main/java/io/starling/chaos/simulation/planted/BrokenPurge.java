package io.starling.chaos.simulation.planted;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.id.NodeId;
import java.util.TreeMap;

/**
 * A member reports the base that it had before its primary renewed the epoch. A merge then counts
 * the entries of an absent member, although their tombstones were purged.
 */
final class BrokenPurge extends ForwardingOutput {
  /** For each segment, the configuration in which the base was last raised. */
  private final TreeMap<Integer, Configuration> bases = new TreeMap<>();

  private final TreeMap<Integer, Long> renewed = new TreeMap<>();

  BrokenPurge(ShardOutput real) {
    super(real);
  }

  @Override
  public void persist(SegmentRecord record, Runnable then) {
    Configuration known = record.chain().known();
    if (record.marks().base() == known.epoch()) {
      Configuration before = bases.put(known.segment(), known);
      if (before != null && known.equals(before.withPrimary(before.primary()))) {
        renewed.put(known.segment(), known.epoch());
      }
    }
    super.persist(record, then);
  }

  @Override
  public void send(NodeId to, ReplicaMessage message) {
    super.send(
        to,
        message instanceof CopySummary it && it.base() == renewed.getOrDefault(it.segment(), -1L)
            ? new CopySummary(
                it.segment(), it.epoch(), it.base() - 1, it.suspect(), it.floor(), it.root())
            : message);
  }
}
