package io.starling.chaos.simulation.fault;

import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Health;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.cluster.Stay;
import io.starling.gossip.agreement.Accepted;
import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Sees to it that a minority at most loses data between two moments at which all members are in
 * sync: more than a minority nobody promises to survive (I3).
 */
public final class LossBudget {
  private static final Duration LOOK = Duration.ofMillis(30);

  private final Cluster cluster;
  private final Health health;
  private boolean wasInSync;
  private boolean closed;
  private long ailsUntilNanos;
  private long lastsUntilNanos;
  private final TreeSet<NodeId> lossy = new TreeSet<>();
  private final int minority;

  public LossBudget(Cluster cluster) {
    this.cluster = cluster;
    this.health = new Health(cluster);
    this.minority = cluster.character().replicas() / 2;
  }

  /** No more is lost from now on, and faults that were begun do not go on. */
  void close() {
    closed = true;
  }

  /** Whether a machine may be slow or cut off for so long. Only one stands out from the others. */
  boolean mayAil(long nanos) {
    boolean allowed = cluster.queue().nowNanos() >= ailsUntilNanos;
    if (allowed) {
      ailsUntilNanos = cluster.queue().nowNanos() + nanos;
    }
    return allowed;
  }

  /** The run goes on until this time, so that a long fault is not cut short. */
  void lastUntil(long nanos) {
    lastsUntilNanos = nanos;
  }

  boolean hasHadLastingFault() {
    return lastsUntilNanos > 0;
  }

  boolean isFaultLasting() {
    return cluster.queue().nowNanos() < lastsUntilNanos;
  }

  boolean isActive() {
    return !closed;
  }

  /** Begins to look for moments at which all is in sync. */
  void watch() {
    if (health.whyNotInSync() == null && !isDamageHidden() && !isRepairing()) {
      wasInSync = true;
      lossy.clear();
    }
    cluster.queue().after(LOOK.toNanos(), this::watch);
  }

  /**
   * Whether the node on this machine may lose data now; if so it is taken that it does. After a
   * wipe there is another node on the machine, which may be a member beside the lost one.
   */
  boolean spendOn(Machine machine) {
    boolean allowed =
        wasInSync && (lossy.contains(machine.id()) || lossy.size() < minority) && areGroupsWhole();
    if (allowed) {
      lossy.add(machine.id());
    }
    return allowed;
  }

  /** Whether no copy lacks anything: of those that lack something none may become the only one. */
  boolean isUnspent() {
    return wasInSync && lossy.isEmpty();
  }

  /**
   * Whether all copies may become suspect at once. Each of them is needed then, so that none may
   * lose anything until all are in sync again.
   */
  boolean spendAll() {
    boolean allowed = isUnspent() && areGroupsWhole();
    wasInSync &= !allowed;
    return allowed;
  }

  /** A node that was rolled back distrusts itself for a while, also in a new segment. */
  private boolean isRepairing() {
    return cluster.machines().stream()
        .anyMatch(each -> each.stay().isHere() && each.disk().lineage().repairing());
  }

  /** What nobody has read yet is lost all the same. */
  private boolean isDamageHidden() {
    return cluster.machines().stream().anyMatch(each -> each.disk().isDamaged());
  }

  /** A node that is emptied by force may leave groups so small that they have no minority. */
  private boolean areGroupsWhole() {
    return cluster.machines().stream().noneMatch(LossBudget::knowsOfForce)
        && cluster.witness().configurations().latest().stream()
            .allMatch(known -> isWhole(known) && !mayShrinkAfter(known));
  }

  /** That an order was taken back takes its time to get round. */
  private static boolean knowsOfForce(Machine machine) {
    NodeProcess process = machine.process();
    return machine.stay() == Stay.EVACUATING || (process != null && process.hasHeardOfForce());
  }

  private boolean isWhole(Configuration configuration) {
    return configuration.members().size() == cluster.character().replicas();
  }

  /** What members have accepted may be decided, and nobody has heard of it yet. */
  private boolean mayShrinkAfter(Configuration known) {
    return cluster.machines().stream()
        .map(machine -> machine.disk().records().get(known.segment()))
        .filter(Objects::nonNull)
        .map(record -> record.chain().accepted())
        .filter(Objects::nonNull)
        .map(Accepted::value)
        .anyMatch(next -> next.epoch() > known.epoch() && !isWhole(next));
  }
}
