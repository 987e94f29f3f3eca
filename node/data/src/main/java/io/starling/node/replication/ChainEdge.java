package io.starling.node.replication;

import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.agreement.ChainOutput;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.Optional;

/** Connects a replica's configuration chain to the network, the disk and the replica. */
final class ChainEdge implements ChainOutput {
  private final Replica replica;
  private final ReplicaContext context;
  private final DurableRecord record;

  ChainEdge(Replica replica, ReplicaContext context, DurableRecord record) {
    this.replica = replica;
    this.context = context;
    this.record = record;
  }

  @Override
  public void send(NodeId to, AgreementMessage message) {
    context.output().send(to, message);
  }

  @Override
  public void persist(ChainState state, Runnable then) {
    replica.succession().storing(state);
    record.markIfForced(state.known(), context.self());
    if (replica.copy() == null) {
      record.markIfJoining(state.known(), context.self());
    }
    record.write(
        state,
        () -> {
          replica.recordSynced();
          then.run();
        });
  }

  @Override
  public void adopted(Configuration previous, Configuration now) {
    replica.adopted(previous, now);
  }

  @Override
  public boolean leaseAllowsPromise(NodeId proposer, long nowNanos) {
    if (context.isInquiring() || replica.state().mayHaveReadLeases()) {
      return false;
    }
    Optional<Leader> leader = replica.leader();
    if (leader.isPresent() && !proposer.equals(context.self())) {
      return !leader.get().holdsLease();
    }
    return proposer.equals(replica.configuration().primary())
        || nowNanos - LeaseGrantPolicy.boundUntilNanos(replica.configuration(), context) >= 0;
  }

  @Override
  public void promiseWithheld(NodeId proposer) {
    replica.leader().ifPresent(Leader::contested);
  }

  @Override
  public Configuration failover(Configuration known, NodeId primary) {
    return replica.state().failover().propose(known, primary);
  }

  @Override
  public boolean mayBeOutdated() {
    return context.isRepairing();
  }

  @Override
  public boolean isGivenUp(NodeId member) {
    return context.losses().isAccepted(member, replica.segment());
  }

  @Override
  public boolean isFitToLead() {
    return replica.copy() != null && !replica.marks().suspect();
  }
}
