package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.gossip.lineage.Lineage;
import io.starling.gossip.lineage.LineageGate.Testimony;
import io.starling.gossip.lineage.LineageGate.Twin;
import io.starling.gossip.lineage.LineageRecord;
import io.starling.gossip.lineage.Lineages;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;

/**
 * Runs the server's {@link Lineages} on a simulated node. There is no handshake: a process that
 * starts reads what every other machine knows of it, as if all were reachable.
 */
final class NodeLineage implements Lineages.Output {
  private final Machine machine;
  private final SimulationContext context;
  private final NodeProcess process;
  private final Lineages lineages;
  private long changeCount;

  NodeLineage(Machine machine, SimulationContext context, NodeProcess process, long runId) {
    this.machine = machine;
    this.context = context;
    this.process = process;
    this.lineages =
        new Lineages(
            machine.id(),
            machine.disk().lineage(),
            /* inquires= */ true,
            runId,
            () -> context.level().current() >= FeatureLevel.RESILIENT,
            this);
  }

  void start() {
    process.shard().setRepairing(lineages.isRepairing());
    List<Machine> others =
        context.post().machines().stream()
            .filter(other -> other != machine && other.stay().isHere())
            .toList();
    for (Machine other : others) {
      LineageRecord known = knownAt(other);
      lineages.testified(new Testimony(other.id(), known.own(), known.of(machine.id()), Twin.NONE));
    }
    lineages.endInquiry();
    for (Machine other : others) {
      boolean unused = lineages.admit(other.id(), knownAt(other).own());
    }
  }

  private static LineageRecord knownAt(Machine other) {
    NodeProcess running = other.process();
    return running == null
        ? other.disk().lineage()
        : new LineageRecord(
            running.lineage().lineages.own(), running.lineage().lineages.table(), false);
  }

  void tick() {
    long count = machine.disk().changeCount();
    lineages.tick(count != changeCount, process.control().members().size() > 1);
    changeCount = count;
  }

  void receive(NodeId from, Map<NodeId, Lineage> table) {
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
  public void broadcast(Map<NodeId, Lineage> table) {
    for (NodeId peer : context.post().addresses()) {
      if (!peer.equals(machine.id())) {
        process.send(peer, new PeerMessage.LineageTable(table));
      }
    }
  }

  @Override
  public void rolledBack(NodeId witness, Runnable then) {
    if (!machine.wasRolledBack()) {
      throw new InvariantViolatedException(
          Invariant.I45, InvariantViolatedException.NO_SEGMENT, machine + " disowns a sound disk");
    }
    if (context.sabotage().disownsRollback()) {
      process.shard().rollBack(process.now(), then);
    } else {
      then.run();
    }
  }

  @Override
  public void repaired() {
    process.shard().setRepairing(false);
  }
}
