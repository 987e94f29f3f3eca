package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceTold;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceWanted;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Asks those who will hold a segment whether they still do. Who was in sync a moment ago may have
 * lost its disk since; where other members go, nobody else would have the copy.
 *
 * <p>No call can tell of what is lost after an answer. So the next members are proposed in the very
 * turn in which the last of them has answered, and everything has arrived. If nothing is under way
 * when a segment is sealed, which is done when a {@link HandoverLatencyProbe} has just been
 * answered by all, that is this turn, and the answers are as fresh as those of another call would
 * be. Else there is another call, while what is under way arrives.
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

  void answered(NodeId from, PresenceTold told) {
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
