package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.forecast.shed.Placement;
import io.starling.gossip.membership.Member;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport.State;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.id.NodeId;
import java.util.List;

/** What can be wrong with the way of a segment from node to node. */
final class BrokenMoves {
  private BrokenMoves() {}

  /** Whoever equals the primary says that it is staged, without having noted it. */
  static final class SaysThatItIsStaged extends ForwardingOutput {
    SaysThatItIsStaged(ShardOutput real) {
      super(real);
    }

    @Override
    public void send(NodeId to, ReplicaMessage message) {
      super.send(
          to,
          message instanceof LearnerReport it && it.state() == State.EQUAL
              ? new LearnerReport(it.segment(), it.epoch(), it.term(), State.STAGED)
              : message);
    }
  }

  /** Controllers know of no memory limit. */
  static final class KnowsNoMemory implements Sabotage {
    @Override
    public MemoryLimit memoryLimit(MemoryLimit real) {
      return MemoryLimit.NONE;
    }
  }

  /** Controllers take all nodes to be in one zone. */
  static final class KnowsNoZones implements Sabotage {
    @Override
    public List<Member> members(List<Member> real) {
      return real.stream()
          .map(it ->
              new Member(
                  it.nodeId(),
                  it.incarnation(),
                  it.address(),
                  it.clientPort(),
                  it.clusterPort(),
                  it.adminPort(),
                  ""))
          .toList();
    }
  }

  /** A group gives up a member before it gets another one. */
  static final class TakesOutBeforeItPutsIn implements Sabotage {
    @Override
    public TargetConfiguration aim(TargetConfiguration meant) {
      List<NodeId> members = meant.placement().members();
      NodeId primary = meant.placement().primary();
      List<NodeId> fewer =
          members.stream()
              .filter(node -> node.equals(primary) || !node.equals(members.getLast()))
              .toList();
      return TargetConfiguration.at(meant.epoch(), new Placement<>(primary, fewer));
    }
  }
}
