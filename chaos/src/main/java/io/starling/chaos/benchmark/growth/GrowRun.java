package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.entries.Filling;
import io.starling.chaos.harness.entries.RegisterLoad;
import io.starling.chaos.harness.entries.RegisterLoad.Traffic;
import io.starling.chaos.harness.entries.Registers;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.HostCommand.Ended;
import io.starling.chaos.harness.workload.ClientPool;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One run of {@code grow}: fills the cluster, adds and drains a node under load, then verifies. */
final class GrowRun {
  /** A move's source keeps its copy for half a minute (the {@code probation} setting). */
  private static final Duration RESERVE_TIMEOUT = Duration.ofMinutes(2);

  private static final int LARGE_CLIENTS = 2;
  private static final int PROGRESS_SECONDS = 5;

  private final Arena arena;
  private final ClusterOptions cluster;
  private final GrowOptions options;
  private final PrintWriter progress;
  private final Registers registers;
  private final Meter meter = new Meter(this::showProgress);
  private final List<ClientPool> pools = new ArrayList<>();
  private volatile String moveStatus = "";

  GrowRun(Arena arena, ClusterOptions cluster, GrowOptions options, PrintWriter progress) {
    this.arena = arena;
    this.cluster = cluster;
    this.options = options;
    this.progress = progress;
    this.registers = new Registers(options.entries());
  }

  /**
   * @throws IOException if a node does not start or the cluster cannot be filled
   */
  GrowReport run() throws IOException, InterruptedException {
    progress.println("waiting for primaries to be distributed ...");
    GrowingCluster nodes = GrowingCluster.settled(arena.cluster());
    progress.println("writing " + GrowText.entries(registers.entries()) + " ...");
    try (ClientPool writers = connectToInitialNodes(ClientPort.ANY_KEY)) {
      new Filling(registers, writers.clients()).write();
    }
    RegisterLoad load = new RegisterLoad(registers);
    GrowReport.Moved moved;
    try (ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor()) {
      start(load);
      var _ = clock.scheduleAtFixedRate(meter::tick, 1, 1, TimeUnit.SECONDS);
      moved = runPhases(nodes, load);
    } finally {
      load.stop();
      meter.finish();
      pools.forEach(ClientPool::close);
    }
    return verify(moved, load.redirections());
  }

  private ClientPool connectToInitialNodes(ClientPort port) {
    List<Address> initial = arena.cluster().addresses(port).subList(0, cluster.nodes());
    return arena.clients(initial, port, LARGE_CLIENTS);
  }

  private void start(RegisterLoad load) {
    Entries entries = registers.entries();
    load.startMixed(
        arena.clients().clients(),
        new Traffic(0, entries.count(), cluster::rate, meter.recorder(/* largeEntries= */ false)));
    if (options.largeRate() > 0) {
      pools.add(connectToInitialNodes(cluster.port()));
      load.startMixed(
          pools.getLast().clients(),
          new Traffic(
              entries.count(),
              entries.large(),
              options::largeRate,
              meter.recorder(/* largeEntries= */ true)));
    }
  }

  private GrowReport.Moved runPhases(GrowingCluster nodes, RegisterLoad load)
      throws IOException, InterruptedException {
    Thread.sleep(options.warmUp());
    steady(Phase.BEFORE);
    enter(Phase.JOINING);
    nodes.join();
    if (cluster.port() == ClientPort.ANY_KEY) {
      connectToNewNode(load);
    }
    GrowReport.Moved filled = nodes.awaitFilled(options.timeout(), text -> moveStatus = text);
    steady(Phase.BETWEEN);
    enter(Phase.DRAINING);
    boolean emptied = nodes.drain(options.timeout(), text -> moveStatus = text);
    steady(Phase.AFTER);
    return new GrowReport.Moved(filled.copies(), filled.primaries(), filled.fair(), emptied);
  }

  private void steady(Phase phase) throws InterruptedException {
    enter(phase);
    Thread.sleep(options.steady());
  }

  private void enter(Phase phase) {
    moveStatus = "";
    meter.enter(phase);
    progress.println("-- " + phase.word());
  }

  /** Plain clients do not discover new nodes, so a share of them is reconnected. */
  private void connectToNewNode(RegisterLoad load) {
    List<Address> addresses = new ArrayList<>(arena.cluster().addresses(ClientPort.ANY_KEY));
    addresses.addFirst(addresses.removeLast());
    for (int thread = 0; thread < cluster.threads() / addresses.size(); thread++) {
      pools.add(arena.clients(addresses, ClientPort.ANY_KEY, 1));
      load.reconnect(thread, pools.getLast().clients().getFirst());
    }
  }

  private void showProgress(Meter.Slice slice) {
    if (slice.second() % PROGRESS_SECONDS == 0 || slice.errors() > 0) {
      progress.println((GrowText.second(slice) + "  " + moveStatus).stripTrailing());
    }
  }

  private GrowReport verify(GrowReport.Moved moved, @Nullable Long redirections)
      throws IOException, InterruptedException {
    progress.println("reading back every entry ...");
    long unread = new Filling(registers, arena.clients().clients()).read();
    progress.println("running starling verify ...");
    Ended verification = arena.verify();
    List<String> reserves = arena.operator().awaitEmptyReserves(RESERVE_TIMEOUT);
    List<GrowReport.ErrorCount> errors = GrowReport.ErrorCount.of(meter);
    long errorCount = errors.stream().mapToLong(GrowReport.ErrorCount::count).sum();

    List<String> failures = new ArrayList<>();
    addIf(failures, errorCount > 0, "clients received %,d errors".formatted(errorCount));
    addIf(failures, !moved.filled(), "the new node received only " + moved.copies() + " copies");
    addIf(failures, !moved.emptied(), "draining the new node timed out");
    addIf(failures, unread > 0, "%,d entries could not be read".formatted(unread));
    failures.addAll(registers.examples());
    addIf(
        failures,
        verification.exitCode() != 0,
        "starling verify: " + verification.printed().strip());
    reserves.forEach(reserve -> failures.add("reserve still in use on " + reserve));
    return new GrowReport(
        failures.isEmpty(),
        failures,
        cluster.setting("starling"),
        registers.entries(),
        options.largeRate(),
        GrowReport.Stretch.of(meter),
        errors,
        redirections,
        moved,
        registers.wrongAnswers(),
        unread,
        verification.lastLine(),
        reserves,
        meter.slices());
  }

  private static void addIf(List<String> failures, boolean failed, String message) {
    if (failed) {
      failures.add(message);
    }
  }
}
