package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceReply;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceWanted;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks before a handover that the next members still hold the segment. A replica that was just in
 * sync may have lost its disk, and removing the old members would then lose the data.
 *
 * <p>A reply says nothing about later losses, so the new configuration is proposed in the loop
 * iteration in which the last reply and the last pending write are in. If no write is in flight at
 * the seal, the replies just given to {@link HandoverLatencyProbe} serve as the check. Otherwise a
 * new check runs while the writes drain.
 */
final class ReplicaReadinessCheck {
  private final ReplicaContext context;
  private final Configuration configuration;
  private final Set<NodeId> present = new TreeSet<>();
  private long number;
  private long callAtNanos;

  ReplicaReadinessCheck(ReplicaContext context, Configuration configuration) {
    this.context = context;
    this.configuration = configuration;
  }

  /** Forgets all answers: they are no sign of life for long. */
  void begin() {
    number = context.random().nextLong();
    present.clear();
    callAtNanos = context.nanos();
  }

  void answered(NodeId from, PresenceReply told) {
    if (told.number() == number) {
      present.add(from);
    }
  }

  /** Whether all of them have answered, this node apart; asks those who have not. */
  boolean isComplete(List<NodeId> called) {
    List<NodeId> silent =
        called.stream()
            .filter(node -> !node.equals(context.self()) && !present.contains(node))
            .toList();
    if (!silent.isEmpty() && context.nanos() - callAtNanos >= 0) {
      callAtNanos = context.nanos() + context.settings().resendAfter().toNanos();
      PresenceWanted wanted =
          new PresenceWanted(configuration.segment(), configuration.epoch(), number);
      silent.forEach(node -> context.output().send(node, wanted));
    }
    return silent.isEmpty();
  }
}
