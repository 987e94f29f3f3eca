package io.starling.chaos.simulation.cluster;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.storage.id.FeatureLevel;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Founds a fifth of the clusters at an older feature level, finalizes most of those while faults go
 * on, and checks each switch (I16). The admin calls are modelled: each process learns after a
 * random delay that all nodes are raised.
 */
public final class Upgrade {
  private static final int OLD_ONE_IN = 5;
  private static final long START_NANOS_MAX = Duration.ofSeconds(20).toNanos();
  private static final long NEWS_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  private final Cluster cluster;
  private final RandomGenerator random;
  private final int foundingLevel;
  private final int finalLevel;

  /** The first epoch of each segment at the new level. */
  private final Map<Integer, Long> switchedIn = new TreeMap<>();

  public Upgrade(Cluster cluster, RandomGenerator random, boolean transfers) {
    this.cluster = cluster;
    this.random = random;

    boolean elastic = transfers || cluster.character().large().isTiny();
    int oldest = elastic ? FeatureLevel.DATA_TYPES : FeatureLevel.STRINGS;
    this.foundingLevel =
        random.nextInt(OLD_ONE_IN) == 0
            ? random.nextInt(oldest, FeatureLevel.LATEST)
            : FeatureLevel.LATEST;
    boolean stays = foundingLevel == FeatureLevel.DATA_TYPES && random.nextBoolean() && !elastic;
    this.finalLevel = stays ? foundingLevel : FeatureLevel.LATEST;
  }

  /** Starts the cluster, in some runs as with {@code bootstrap-expect}. */
  public void start() {
    int replicas = cluster.character().replicas();
    boolean expectsOthers =
        foundingLevel >= FeatureLevel.ELASTIC
            && cluster.character().startsWith() >= replicas
            && random.nextBoolean();
    cluster.start(foundingLevel, expectsOthers ? replicas : 1);
    if (foundingLevel < FeatureLevel.LATEST) {
      cluster
          .witness()
          .transitions()
          .watch(event -> {
            if (event instanceof ReplicaEvent.Adopted adopted
                && adopted.configuration().segment()
                    < cluster.character().layout().segmentCount()) {
              check(adopted.configuration());
            }
          });
    }
    if (!isComplete()) {
      cluster
          .queue()
          .after(random.nextLong(START_NANOS_MAX), () -> cluster.machines().forEach(this::tell));
    }
  }

  /** Whether every segment is at the level that this run ends with. */
  public boolean isComplete() {
    return foundingLevel == finalLevel
        || switchedIn.size() >= cluster.character().layout().segmentCount();
  }

  private void tell(Machine machine) {
    cluster.level().raise(finalLevel);
    NodeProcess process = machine.process();
    if (process != null) {
      process.inLoop(() -> process.shard().raiseTargetLevel(finalLevel));
    }
    if (!isComplete()) {
      cluster.queue().after(random.nextLong(NEWS_NANOS_MAX), () -> tell(machine));
    }
  }

  private void check(Configuration adopted) {
    if (adopted.featureLevel() != foundingLevel && adopted.featureLevel() != finalLevel) {
      throw violation(adopted, "the cluster was neither founded at this level nor finalized to it");
    }
    if (adopted.featureLevel() == foundingLevel) {
      if (adopted.epoch() >= switchedIn.getOrDefault(adopted.segment(), Long.MAX_VALUE)) {
        throw violation(adopted, "the level has fallen");
      }
    } else if (switchedIn.putIfAbsent(adopted.segment(), adopted.epoch()) == null) {
      checkCopies(adopted);
    }
  }

  /** Runs at the first adoption, so nothing has been written in the new epoch. */
  private void checkCopies(Configuration first) {
    Set<Long> roots = new TreeSet<>();
    for (Machine machine : cluster.machines()) {
      Replica replica = cluster.replica(machine.id(), first.segment());
      SegmentCopy copy = replica == null || replica.marks().suspect() ? null : replica.copy();
      if (copy != null && first.hasMember(machine.id())) {
        if (!machine.hasSyncedNewestWrite(first.segment())) {
          throw violation(first, machine + " has not synced the last write");
        }
        if (!copy.isPurging()) {
          roots.add(copy.root());
        }
      }
    }
    if (roots.size() > 1) {
      throw violation(first, "the copies differ");
    }
  }

  private static InvariantViolatedException violation(Configuration known, String what) {
    return new InvariantViolatedException(Invariant.I16, known.segment(), known + ": " + what);
  }
}
