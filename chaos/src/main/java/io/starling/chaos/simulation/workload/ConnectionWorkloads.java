package io.starling.chaos.simulation.workload;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.client.Bursts;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Incidents;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Draws the connection workloads of a run, and runs them. */
public final class ConnectionWorkloads {

  private static final int ONE_RUN_IN = 12;
  private static final int ONE_LARGE_RUN_IN = 6;
  private static final int ONE_TRANSFERRING_RUN_IN = 8;
  private static final int ONE_WAVE_RUN_IN = 2;
  private static final int CONNECTIONS = 3;

  /** Above the numbers of all other clients. */
  private static final long FIRST_ID = 1_000;

  private final Cluster cluster;
  private final SplittableRandom random;
  private final Map<WorkloadKind, SplittableRandom> drawn = new EnumMap<>(WorkloadKind.class);
  private final List<ConnectionWorkload> running = new ArrayList<>();
  private long nextId = FIRST_ID;
  private int active;
  private long operations;
  private boolean stopped;

  /** Draws a random subset, perhaps none. */
  public ConnectionWorkloads(Cluster cluster, SplittableRandom random, boolean transfers) {
    this.cluster = cluster;
    this.random = random;
    for (WorkloadKind kind : WorkloadKind.values()) {
      if (kind.needsTransfers() && !transfers) {
        continue;
      }
      SplittableRandom own = random.split();
      int oneIn = cluster.character().large().isTiny() ? ONE_LARGE_RUN_IN : ONE_RUN_IN;
      oneIn = transfers ? ONE_TRANSFERRING_RUN_IN : oneIn;
      if (own.nextInt(kind == WorkloadKind.JOB_WAVES ? ONE_WAVE_RUN_IN : oneIn) == 0
          && kind.fits(cluster.character())) {
        drawn.put(kind, own);
      }
    }
  }

  /** Runs the first workload that checks each of these invariants. */
  public ConnectionWorkloads(Cluster cluster, SplittableRandom random, List<Invariant> checked) {
    this.cluster = cluster;
    this.random = random;
    checked.forEach(invariant -> drawn.put(checking(invariant).getFirst(), random.split()));
  }

  private static List<WorkloadKind> checking(Invariant invariant) {
    return Stream.of(WorkloadKind.values())
        .filter(kind -> kind.invariants().contains(invariant))
        .toList();
  }

  /** Whether only connection workloads check an invariant, and this run has none of those. */
  public boolean leaveUnchecked(Invariant invariant) {
    List<WorkloadKind> checking = checking(invariant);
    return !checking.isEmpty() && checking.stream().noneMatch(drawn::containsKey);
  }

  public void start() {
    drawn.forEach((kind, own) -> {
      String prefix = "w" + running.size() + "-" + own.nextInt(1000) + ":";
      start(kind.create(new ConnectionWorkload.Setup(cluster, prefix, () -> nextId++)), own);
    });
    if (!running.isEmpty() && random.nextBoolean()) {
      cluster.peerQueues().start(random.split());
    }
  }

  private void start(ConnectionWorkload workload, SplittableRandom own) {
    running.add(workload);
    Deque<SimulatedConnection> idle =
        new ArrayDeque<>(Stream.generate(() -> workload.connect(own)).limit(CONNECTIONS).toList());
    new Bursts(cluster.queue(), own, () -> stopped).start(once -> step(workload, idle, once));
  }

  private void step(
      ConnectionWorkload workload, Deque<SimulatedConnection> idle, SplittableRandom once) {
    if (cluster.incidents().happens(Incidents.Source.QUESTION) && !idle.isEmpty()) {
      SimulatedConnection connection = idle.remove();
      operations++;
      active++;
      workload.step(
          connection,
          once,
          () -> {
            idle.add(connection);
            active--;
          });
    }
  }

  public boolean spanSegments() {
    return !running.isEmpty() && cluster.character().layout().segmentCount() > 1;
  }

  public void stop() {
    stopped = true;
    running.forEach(ConnectionWorkload::stop);
    cluster.peerQueues().stop();
  }

  public boolean isIdle() {
    return active == 0;
  }

  /** Steps so far. A pipeline counts once. */
  public long operations() {
    return operations;
  }

  /** Begins the final checks; call when idle. */
  public void audit() {
    active = running.size();
    running.forEach(workload -> workload.audit(workload.connect(random), () -> active--));
  }
}
