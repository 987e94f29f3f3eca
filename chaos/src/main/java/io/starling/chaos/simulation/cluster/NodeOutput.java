package io.starling.chaos.simulation.cluster;

import io.starling.antientropy.copy.DetachedCopy;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.world.BufferedStores;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.agreement.AgreementMessage.Prepare;
import io.starling.gossip.agreement.AgreementMessage.Promise;
import io.starling.node.command.CommandServices;
import io.starling.node.control.Controller;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.PreparedLoad;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreExtent;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The outlets of a shard: simulated network and disk, with the witness looking on. */
final class NodeOutput implements ShardOutput {
  private final Machine machine;
  private final SimulationContext context;
  private final NodeProcess process;

  NodeOutput(Machine machine, SimulationContext context, NodeProcess process) {
    this.machine = machine;
    this.context = context;
    this.process = process;
  }

  @Override
  public void send(NodeId to, ReplicaMessage message) {
    if (message instanceof CopySummary || message instanceof Appended) {
      context.witness().epochs().spoke(machine.id(), message.segment(), message.epoch());
    }
    if (message instanceof ReplicaMessage.AppendRefused it) {
      context.witness().prefixes().refused(it.segment(), it.epoch(), it.sequence());
    }
    post(to, new PeerMessage.Replication(message));
  }

  @Override
  public void send(NodeId to, AgreementMessage message) {
    if (message instanceof Promise promise) {
      promised(promise.segment(), promise.epoch(), to);
    } else if (message instanceof Prepare prepare && !isRecallingVotes(prepare.segment())) {
      promised(prepare.segment(), prepare.known().epoch() + 1, machine.id());
    }
    post(to, new PeerMessage.Agreement(message));
  }

  /** Such a node asks for promises without making one. */
  private boolean isRecallingVotes(int segment) {
    Replica replica = process.shard().replica(segment);
    return replica != null && replica.isRecallingVotes();
  }

  private void promised(int segment, long epoch, NodeId proposer) {
    context.witness().leases().promised(segment, epoch, machine.id(), proposer);
  }

  @Override
  public void send(NodeId to, LeaseMessage message) {
    process.leases().sent(message, machine.now().monotonicNanos());
    post(to, new PeerMessage.Lease(message));
  }

  private void post(NodeId to, PeerMessage message) {
    if (process.isAlive()) {
      context.post().send(machine, to, message);
    }
  }

  @Override
  public void endTurnSoon() {
    process.endTurnSoon();
  }

  @Override
  public void persist(SegmentRecord record, Runnable then) {
    machine.disk().persist(record, () -> process.inLoop(then));
  }

  @Override
  public void persistAgreement(SegmentRecord record, Runnable then) {
    machine.disk().persistAlone(record, () -> process.inLoop(then));
  }

  @Override
  public void whenAcknowledgeable(long logPosition, Runnable then) {
    if (!acknowledgesAtOnce() && !machine.disk().isSynced(logPosition)) {
      machine.disk().syncJournal(() -> process.inLoop(then));
    } else {
      then.run();
    }
  }

  @Override
  public boolean acknowledgesAtOnce() {
    return !context.character().syncsEachWrite() && !isDiskBacklogged();
  }

  @Override
  public boolean isDiskBacklogged() {
    return machine.disk().stores().isBacklogged();
  }

  @Override
  public boolean isDiskBackloggedForBulk() {
    return machine.disk().stores().isRoundFull();
  }

  @Override
  public void whenLogDurable(Runnable then) {
    machine.disk().syncJournal(() -> process.inLoop(then));
  }

  @Override
  public SegmentCopy openCopy(int segment, Version floor) {
    return machine.disk().openCopy(segment, floor);
  }

  @Override
  public void prepareLoad(int segment, StoreExtent expected, Consumer<PreparedLoad> then) {
    machine.disk().whenFileMade(() -> process.inLoop(() -> then.accept(new NewFile(segment))));
  }

  /** A file that takes space, and outlives the process, only once it is adopted. */
  private final class NewFile implements PreparedLoad {
    private final int segment;
    private final BufferedStores.Prepared store;

    NewFile(int segment) {
      this.segment = segment;
      this.store = machine.disk().stores().prepare(segment);
    }

    @Override
    public SegmentStore store() {
      return store.map();
    }

    @Override
    public SegmentCopy adopt(DetachedCopy filled) {
      return machine.disk().adopt(segment, store, filled);
    }

    @Override
    public SegmentCopy begin() {
      return adopt(new DetachedCopy(store(), Version.ZERO));
    }

    @Override
    public void discard() {}
  }

  @Override
  public void whenStored(int segment, Runnable then) {
    machine.disk().store(segment, () -> process.inLoop(then));
  }

  @Override
  public void dropCopy(int segment) {
    machine.disk().dropCopy(segment);
  }

  @Override
  public void happened(ReplicaEvent event) {
    context
        .witness()
        .trace()
        .note(context.queue().nowNanos(), event.segment(), () -> machine + ": " + event);
    context.witness().coverage().happened(event);
    context.witness().transitions().happened(event);
    if (Controller.handles(event)) {
      process.control().controller().happened(event, machine.now());
    }
    if (event instanceof ReplicaEvent.Opened || event instanceof ReplicaEvent.SuccessorOpened) {
      process.dispatcher().tryAgainSoon();
    }
    if (event instanceof ReplicaEvent.Adopted adopted) {
      if (context.witness().configurations().decided(adopted.configuration())) {
        context.witness().moves().decided(adopted.configuration());
      }
      if (adopted.configuration().primary().equals(machine.id())) {
        context.witness().leases().leads(event.segment(), event.epoch(), machine.id());
      }
      process.adopted(adopted.configuration());
    } else if (event instanceof ReplicaEvent.OpenedIncomplete) {
      context
          .witness()
          .prefixes()
          .restart(event.segment(), machine.disk().stores().values(event.segment()));
    } else if (event instanceof ReplicaEvent.HandingOver handingOver) {
      Replica replica = Objects.requireNonNull(process.shard().replica(handingOver.segment()));
      long now = context.queue().nowNanos();
      context.witness().moves().proposed(replica.configuration(), now);
    } else if (event instanceof ReplicaEvent.Opened opened) {
      Replica replica = Objects.requireNonNull(process.shard().replica(opened.segment()));
      SegmentCopy copy = Objects.requireNonNull(replica.copy());
      context.witness().entries().opened(opened.segment(), opened.epoch(), copy);
      machine.prefixes().opened(replica);
    }
  }

  @Override
  public CommandServices commandServices() {
    return process.services();
  }

  @Override
  public void offload(Runnable work, Consumer<@Nullable RuntimeException> then) {
    machine.disk().worker().offload(work, failure -> process.inLoop(() -> then.accept(failure)));
  }
}
