package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.world.EventQueue;
import io.starling.chaos.simulation.world.SimulatedNetwork;
import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.level.NodeLevel;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.routing.ForwardMessage;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** All machines, and the way from one to another. */
public final class Cluster implements Post {
  private final RunCharacter character;
  private final EventQueue queue;
  private final SimulatedNetwork network;
  private final Witness witness;
  private final Sabotage sabotage;
  private final Incidents incidents;
  private final ScriptedMoves wishes = new ScriptedMoves();
  private final StepFaults stepFaults = new StepFaults();
  private final PeerQueues peerQueues = new PeerQueues();
  private final NodeLevel level = NodeLevel.inMemory(FeatureLevel.STRINGS);
  private final List<Machine> machines = new ArrayList<>();

  /**
   * @param sabotage how it is broken on purpose
   * @param gossips whether ScaleCube's own code tells nodes who is there, and not a model of it
   */
  public Cluster(
      RunCharacter character,
      EventQueue queue,
      Witness witness,
      SplittableRandom random,
      Sabotage sabotage,
      Incidents incidents,
      boolean gossips) {
    this.character = character;
    this.queue = queue;
    this.network = new SimulatedNetwork(queue, random.split(), character.machines());
    this.witness = witness;
    this.sabotage = sabotage;
    this.incidents = incidents;
    SimulationContext shared =
        new SimulationContext(
            queue, character, this, witness, wishes, stepFaults, sabotage, gossips, level);
    for (int i = 0; i < character.machines(); i++) {
      machines.add(new Machine(i, shared, random.split()));
    }
  }

  /** Puts the zones as far apart as the run has drawn. */
  public void separateZones() {
    for (int from = 0; from < machines.size(); from++) {
      for (int to = 0; to < machines.size(); to++) {
        network.setDistance(from, to, character.distance(from, to).toNanos() / 2);
      }
    }
  }

  /** The first machine founds the cluster, some others join it at once. */
  public void start(int featureLevel) {
    start(featureLevel, 1);
  }

  /** The same, as with {@code bootstrap-expect}: writes must wait for so many copies (I25). */
  public void start(int featureLevel, int foundingCopies) {
    level.raise(featureLevel);
    witness.configurations().expectCopies(foundingCopies);
    machines.get(0).found(featureLevel, foundingCopies);
    machines.subList(character.startsWith(), machines.size()).forEach(Machine::waitOutside);
    machines.forEach(Machine::start);
  }

  @Override
  public void send(Machine from, NodeId to, PeerMessage message) {
    Machine target = find(to);
    NodeProcess sender = from.process();
    if (target == null || sender == null || sabotage.loses(to, message)) {
      return;
    }
    message.tell(witness.coverage()::happened);
    NodeProcess meant = target.process();
    note(message, () -> from + " -> " + target);
    network.carry(
        from.index(),
        target.index(),
        inOrder -> {
          NodeProcess receiver = target.process();
          boolean isMeant = receiver == meant || (inOrder && character.mailWaits());
          if (receiver != null && isMeant && target.id().equals(to)) {
            receiver.inLoop(() -> deliver(sender, receiver, target, message));
          }
        });
  }

  @Override
  public boolean sendConnected(Machine from, NodeId to, ForwardMessage said) {
    Machine target = find(to);
    NodeProcess sender = from.process();
    NodeProcess receiver = target == null ? null : target.process();
    if (target == null
        || sender == null
        || receiver == null
        || !network.isConnected(from.index(), target.index())
        || !sender.lineage().dial(receiver.lineage())
        || !peerQueues.hasRoomFor(said)) {
      return false;
    }
    PeerMessage message = new PeerMessage.Forwarding(said);
    if (sabotage.loses(to, message)) {
      return true;
    }
    message.tell(witness.coverage()::happened);
    note(message, () -> from + " -> " + target);
    NodeId self = from.id();
    network.carryConnected(
        from.index(),
        target.index(),
        () -> receiver.inLoop(() -> deliver(sender, receiver, target, message)),
        () -> {
          sender.dispatcher().disconnected(to);
          receiver.dispatcher().disconnected(self);
        });
    return true;
  }

  @Override
  public boolean reaches(Machine one, Machine other) {
    return !network.isCut(one.index(), other.index()) && !network.isCut(other.index(), one.index());
  }

  @Override
  public long wellSinceNanos(Machine from, Machine to) {
    return network.wellSinceNanos(from.index(), to.index());
  }

  @Override
  public void hungUp(NodeId node) {
    for (Machine machine : machines) {
      NodeProcess process = machine.process();
      if (process != null) {
        process.dispatcher().disconnected(node);
      }
    }
  }

  private void deliver(
      NodeProcess from, NodeProcess receiver, Machine target, PeerMessage message) {
    if (!from.lineage().dial(receiver.lineage())) {
      return;
    }
    NodeId sender = from.lineage().node();
    note(message, () -> target + " <- " + sender);
    receiver.receive(sabotage.sender(sender, target.id(), message), message);
  }

  /** Leases and gossip are left out: they would drown the rest. */
  private void note(PeerMessage message, Supplier<String> way) {
    switch (message) {
      case PeerMessage.Agreement(AgreementMessage said) -> note(said.segment(), way, said);
      case PeerMessage.Replication(ReplicaMessage said) -> note(said.segment(), way, said);
      case PeerMessage.Migration(MigrationMessage said) ->
          note(InvariantViolatedException.NO_SEGMENT, way, said);
      case PeerMessage.Forwarding(ForwardMessage said) -> note(segmentOf(said), way, said);
      case PeerMessage.WakeUp wakeUp -> note(InvariantViolatedException.NO_SEGMENT, way, wakeUp);
      case PeerMessage.Notice(ChangeNotice said) -> note(said.segment(), way, said);
      case PeerMessage.PubSub pubSub -> {}
      case PeerMessage.Lease lease -> {}
      case PeerMessage.Assignment assignment -> {}
      case PeerMessage.Status status -> {}
      case PeerMessage.Membership membership -> {}
      case PeerMessage.Probe probe -> {}
      case PeerMessage.Ping ping -> {}
      case PeerMessage.Lineages table -> {}
    }
  }

  private static int segmentOf(ForwardMessage said) {
    return said instanceof ForwardMessage.Forward forward
        ? forward.request().segment()
        : InvariantViolatedException.NO_SEGMENT;
  }

  private void note(int segment, Supplier<String> way, Object said) {
    witness.trace().message(queue.nowNanos(), segment, () -> way.get() + "  " + said);
  }

  private @Nullable Machine find(NodeId node) {
    for (Machine machine : machines) {
      if (machine.id().equals(node)) {
        return machine;
      }
    }
    return null;
  }

  @Override
  public int indexOf(NodeId node) {
    Machine machine = find(node);
    return machine == null ? -1 : machine.index();
  }

  /** A node's part in a segment; null if the node does not run, or knows nothing of it. */
  public @Nullable Replica replica(NodeId node, int segment) {
    Machine machine = find(node);
    NodeProcess process = machine == null ? null : machine.process();
    return process == null ? null : process.shard().replica(segment);
  }

  @Override
  public List<NodeId> addresses() {
    return machines.stream().filter(machine -> machine.stay().isHere()).map(Machine::id).toList();
  }

  @Override
  public String zoneOf(NodeId node) {
    return character.zones() == 0 ? "" : "zone " + indexOf(node) % character.zones();
  }

  @Override
  public List<Machine> machines() {
    return machines;
  }

  public SimulatedNetwork network() {
    return network;
  }

  public RunCharacter character() {
    return character;
  }

  public Witness witness() {
    return witness;
  }

  /** What is done to it from outside. */
  public Incidents incidents() {
    return incidents;
  }

  /** How it is broken on purpose. */
  public Sabotage sabotage() {
    return sabotage;
  }

  /**
   * Has the primary of a segment bring it elsewhere, as an operator would.
   *
   * @return whether it takes orders
   */
  public boolean order(Configuration known, Placement<NodeId> to) {
    Machine machine = find(known.primary());
    NodeProcess process = machine == null ? null : machine.process();
    if (machine == null || process == null || !process.control().takesOrders()) {
      return false;
    }
    process.inLoop(() -> process.control().controller().order(known, to, machine.now()));
    return true;
  }

  /** What somebody wants moved. */
  public ScriptedMoves wishes() {
    return wishes;
  }

  public EventQueue queue() {
    return queue;
  }

  /** The feature level of all nodes. They rise together, before any segment does. */
  public NodeLevel level() {
    return level;
  }

  public PeerQueues peerQueues() {
    return peerQueues;
  }

  /** The run is over: frees the threads of suspended large requests. */
  public void close() {
    machines.stream().map(Machine::process).filter(Objects::nonNull).forEach(NodeProcess::end);
    machines.forEach(machine -> machine.disk().stores().close());
  }

  public StepFaults stepFaults() {
    return stepFaults;
  }
}
