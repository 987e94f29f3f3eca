package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.gossip.lineage.Lineage;
import io.starling.gossip.lineage.LineageGate.Testimony;
import io.starling.gossip.lineage.LineageGate.Twin;
import io.starling.gossip.lineage.LineageRecord;
import io.starling.gossip.lineage.LineageTable;
import io.starling.gossip.lineage.Lineages;
import io.starling.node.replication.Replica;
import io.starling.storage.id.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Runs the server's {@link Lineages} on a simulated node. The handshake takes no time, and happens
 * when the first message between two processes arrives.
 */
final class NodeLineage implements Lineages.Output {
  private final NodeId node;
  private final Machine machine;
  private final SimulationContext context;
  private final NodeProcess process;
  private final Lineages lineages;

  /** By machine, the process that this one has connected to. */
  private final @Nullable NodeLineage[] connections;

  private long changeCount;
  private long tickedAtNanos;

  NodeLineage(Machine machine, SimulationContext context, NodeProcess process, long runId) {
    this.node = machine.id();
    this.connections = new NodeLineage[context.character().machines()];
    this.machine = machine;
    this.context = context;
    this.process = process;
    this.lineages =
        new Lineages(
            machine.id(),
            machine.disk().lineage(),
            /* inquires= */ true,
            runId,
            context.level()::current,
            this);
  }

  NodeId node() {
    return node;
  }

  void start() {
    process.shard().setRepairing(lineages.isRepairing());
    process.shard().setDiskAge(machine.disk().lineage().ageAt(wallMillis()));
    process.shard().setInquiring(true);
    inquire();
  }

  /**
   * Asks the processes that it reaches. A single rollback is noticed only if a witness answers
   * before another peer, so such a node goes on asking until one has.
   */
  private void inquire() {
    boolean isWitnessed = false;
    boolean hasMetWitness = false;
    for (Machine other : context.post().machines()) {
      NodeProcess running = other.process();
      if (other == machine || !other.stay().isHere()) {
        continue;
      }
      isWitnessed |= isOutdatedBy(other.disk().lineage().of(node));
      if (running != null && !other.isPaused() && context.post().reaches(machine, other)) {
        hear(running.lineage());
        hasMetWitness |= isOutdatedBy(running.lineage().lineages.witnessed(node));
      }
    }
    if (!isWitnessed || hasMetWitness || machine.wasRestoredWithAll()) {
      lineages.endInquiry();
      process.shard().setInquiring(false);
    }
  }

  private boolean isOutdatedBy(Lineage witnessed) {
    return lineages.own().relativeTo(witnessed) == Lineage.Order.EARLIER;
  }

  /** Whether the two processes are connected, if need be by a handshake now. */
  boolean dial(NodeLineage acceptor) {
    if (acceptor == this || connections[acceptor.machine.index()] == acceptor) {
      return true;
    }
    if (!process.isAlive() || !acceptor.process.isAlive()) {
      return false;
    }
    boolean declines = declines(acceptor);
    boolean isDeclined = acceptor.declines(this);
    hear(acceptor);
    if (declines && !isDeclined && !acceptor.lineages.hasJoined()) {
      acceptor.hear(this);
    }
    if (declines || isDeclined || !acceptor.admit(this) || !admit(acceptor)) {
      return false;
    }
    connectTo(acceptor);
    acceptor.connectTo(this);
    return true;
  }

  private boolean declines(NodeLineage peer) {
    return !lineages.isOpen()
        || !peer.lineages.own().relativeTo(lineages.witnessed(peer.node)).isCurrent();
  }

  private void hear(NodeLineage acceptor) {
    Lineages theirs = acceptor.lineages;
    lineages.testified(
        new Testimony(
            acceptor.node,
            theirs.own(),
            theirs.witnessed(node),
            theirs.isUnconfirmed(node),
            Twin.NONE));
  }

  private boolean admit(NodeLineage peer) {
    return lineages.admit(peer.node, peer.lineages.own());
  }

  private void connectTo(NodeLineage peer) {
    connections[peer.machine.index()] = peer;
    LineageTable table = lineages.table();
    peer.process.inLoop(() -> peer.lineages.receive(node, table));
  }

  void tick() {
    if (lineages.isInquiring()) {
      inquire();
    }
    repeatTables();
    long count = machine.disk().changeCount();
    lineages.tick(count != changeCount, process.control().members().size() > 1);
    changeCount = count;
  }

  /** A real link loses messages only with its connection, and a new one begins with the table. */
  private void repeatTables() {
    for (NodeLineage peer : connections) {
      long wellSince =
          peer == null ? Long.MAX_VALUE : context.post().wellSinceNanos(machine, peer.machine);
      if (peer != null && wellSince != Long.MAX_VALUE && wellSince >= tickedAtNanos) {
        connectTo(peer);
      }
    }
    tickedAtNanos = context.queue().nowNanos();
  }

  void receive(NodeId from, LineageTable table) {
    lineages.receive(from, table);
  }

  @Override
  public void store(LineageRecord record, Runnable then) {
    machine.disk().persist(record, () -> process.inLoop(then));
  }

  @Override
  public boolean isConnected(NodeId peer) {
    return false; // There are no clones.
  }

  @Override
  public void broadcast(LineageTable table) {
    for (NodeId peer : context.post().addresses()) {
      if (!peer.equals(machine.id())) {
        process.send(peer, new PeerMessage.Lineages(table));
      }
    }
  }

  @Override
  public void rolledBack(NodeId witness, Runnable then) {
    disown(/* restored= */ false, then);
  }

  @Override
  public void restored(Runnable then) {
    disown(/* restored= */ true, then);
  }

  @Override
  public long wallMillis() {
    return process.now().wallMillis();
  }

  @Override
  public boolean hasSeenAllPrimaries() {
    return process.shard().replicas().stream().noneMatch(Replica::awaitsFirstPrimary);
  }

  private void disown(boolean restored, Runnable then) {
    if (!machine.wasRolledBack()) {
      throw new InvariantViolatedException(
          Invariant.I45, InvariantViolatedException.NO_SEGMENT, machine + " disowns a sound disk");
    }
    if (context.sabotage().disownsRollback()) {
      process.shard().rollBack(process.now(), restored, then);
    } else {
      then.run();
    }
  }

  @Override
  public void repaired() {
    process.shard().setRepairing(false);
  }
}
