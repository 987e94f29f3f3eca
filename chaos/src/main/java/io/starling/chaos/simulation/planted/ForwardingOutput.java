package io.starling.chaos.simulation.planted;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.node.command.CommandServices;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.replication.protocol.PreparedLoad;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.StoreExtent;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Does what another output does; what is broken on purpose overrides one of its methods. */
class ForwardingOutput implements ShardOutput {
  private final ShardOutput real;

  ForwardingOutput(ShardOutput real) {
    this.real = real;
  }

  /** Puts such an output between each shard and its own. */
  static Sabotage between(BiFunction<NodeId, ShardOutput, ShardOutput> broken) {
    return new Sabotage() {
      @Override
      public ShardOutput outputs(NodeId self, ShardOutput real) {
        return broken.apply(self, real);
      }
    };
  }

  @Override
  public void send(NodeId to, ReplicaMessage message) {
    real.send(to, message);
  }

  @Override
  public void send(NodeId to, AgreementMessage message) {
    real.send(to, message);
  }

  @Override
  public void send(NodeId to, LeaseMessage message) {
    real.send(to, message);
  }

  @Override
  public void endTurnSoon() {
    real.endTurnSoon();
  }

  @Override
  public void persist(SegmentRecord record, Runnable then) {
    real.persist(record, then);
  }

  @Override
  public void whenAcknowledgeable(long logPosition, Runnable then) {
    real.whenAcknowledgeable(logPosition, then);
  }

  @Override
  public boolean isDiskBacklogged() {
    return real.isDiskBacklogged();
  }

  @Override
  public boolean isDiskBackloggedForBulk() {
    return real.isDiskBackloggedForBulk();
  }

  @Override
  public void whenLogDurable(Runnable then) {
    real.whenLogDurable(then);
  }

  @Override
  public SegmentCopy openCopy(int segment, Version floor) {
    return real.openCopy(segment, floor);
  }

  @Override
  public void prepareLoad(int segment, StoreExtent expected, Consumer<PreparedLoad> then) {
    real.prepareLoad(segment, expected, then);
  }

  @Override
  public void whenStored(int segment, Runnable then) {
    real.whenStored(segment, then);
  }

  @Override
  public void dropCopy(int segment) {
    real.dropCopy(segment);
  }

  @Override
  public void happened(ReplicaEvent event) {
    real.happened(event);
  }

  @Override
  public CommandServices commandServices() {
    return real.commandServices();
  }

  @Override
  public void offload(Runnable work, Consumer<@Nullable RuntimeException> then) {
    real.offload(work, then);
  }
}
