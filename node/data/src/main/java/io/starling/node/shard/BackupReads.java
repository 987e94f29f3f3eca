package io.starling.node.shard;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.Shortcut;
import io.starling.node.command.reply.Reply;
import io.starling.node.lease.ReadLeaseRule;
import io.starling.node.replication.LeaseReads;
import io.starling.node.replication.Replica;
import io.starling.node.replication.ReplicaContext;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The reads of a {@link Shard} that backups answer under a lease, here or in this node's zone. */
public final class BackupReads {
  private final ReplicaContext context;
  private final ReplicaTable replicas;
  private final LeaseReads reads;
  private List<NodeId> neighbours = List.of();

  BackupReads(ReplicaContext context, ReplicaTable replicas) {
    this.context = context;
    this.replicas = replicas;
    this.reads = new LeaseReads(context);
  }

  public void setRule(ReadLeaseRule rule) {
    context.setReadLeaseRule(rule);
  }

  /** Sets the other nodes of this node's zone. */
  public void setNeighbours(List<NodeId> nodes) {
    neighbours = List.copyOf(nodes);
  }

  /** See {@link LeaseReads#answer}. */
  public @Nullable Reply answer(SegmentRequest request, Now now) {
    context.step(now);
    Replica replica = replicas.get(request.segment());
    return replica == null ? null : reads.answer(replica, request);
  }

  /** See {@link LeaseReads#shortcut}. */
  public ShortcutOutcome shortcut(RequestRun run, int index, @Nullable Shortcut shortcut, Now now) {
    context.step(now);
    Replica replica = replicas.get(run.segment(index));
    return replica == null
        ? ShortcutOutcome.ELSEWHERE
        : reads.shortcut(replica, run, index, shortcut);
  }

  /** Whether this node is a member of a segment and has no read lease of it. */
  public boolean lacksLease(int segment) {
    Replica replica = replicas.get(segment);
    return replica != null && replica.isMember() && !LeaseReads.isLeased(replica);
  }

  /** A backup in this zone, if neither this node nor the zone's primary has the segment. */
  public @Nullable NodeId nearbyCopy(int segment) {
    Replica replica = neighbours.isEmpty() ? null : replicas.get(segment);
    if (replica == null || replica.isMember() || !context.readLeaseRule().isOn()) {
      return null;
    }
    Configuration known = replica.configuration();
    if (known.featureLevel() < FeatureLevel.RESILIENT || neighbours.contains(known.primary())) {
      return null;
    }
    for (NodeId member : known.members()) {
      if (neighbours.contains(member) && !context.answersLate(member)) {
        return member;
      }
    }
    return null;
  }
}
