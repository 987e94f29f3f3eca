package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.entries.Filling;
import io.starling.chaos.harness.entries.RegisterLoad;
import io.starling.chaos.harness.entries.RegisterLoad.Traffic;
import io.starling.chaos.harness.entries.Registers;
import io.starling.chaos.harness.load.Latencies;
import io.starling.chaos.harness.load.LatencyRecorder;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.Poll;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.chaos.harness.workload.StoreClient;
import io.starling.node.admin.AdminClient;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.StatusReport;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/**
 * Takes three nodes through a peak that needs four. The scarce resource is a declared network
 * capacity, because bytes per second, unlike CPU time, are the same on every machine.
 */
final class ScalingRun {
  static final Duration LEAD = Duration.ofSeconds(30);
  private static final Duration QUIET = Duration.ofSeconds(15);
  private static final Duration PEAK = Duration.ofSeconds(15);
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final List<String> FLAGS =
      List.of(
          "--segments=32",
          "--capacity=network=1700k",
          "--node-threshold=70",
          "--scale-lead-time=" + LEAD.toSeconds() + "s",
          "--scale-in-delay=10s",
          "--warm-up=2s",
          "--probation=2s");

  private static final int PEAK_FACTOR = 2;
  private static final int READERS = 4;
  private static final int READS_PER_SECOND = 100;
  private static final int WRITES_PER_SECOND = 50;

  /** A small entry for every write of a run, and large ones whose reads amount to 2 MB/s. */
  private static final Entries ENTRIES = new Entries(100_000, Entries.SIZE_MIN, 128, 20_000);

  /** At full speed, writing the large entries would be a higher peak than the announced one. */
  private static final Duration PRELOAD_PAUSE = Duration.ofMillis(40);

  private final Registers registers = new Registers(ENTRIES);
  private final LatencyRecorder reads = new LatencyRecorder();
  private final LatencyRecorder writes = new LatencyRecorder();
  private final Arena arena;
  private final PrintWriter progress;
  private final AdminClient admin;

  ScalingRun(Arena arena, PrintWriter progress) {
    this.arena = arena;
    this.progress = progress;
    Address first = Operator.admin(arena.cluster().members().getFirst());
    admin = new AdminClient(new HostAndPort(first.host(), first.port()));
  }

  /** Starts three nodes, and sets up the fourth for the autoscaler's script. */
  static Arena openArena() throws IOException, InterruptedException {
    StarlingNode.Program program = StarlingNode.Program.own().withFlags(FLAGS).inOneSession();
    return Arena.open(program, 3, /* spares= */ 1, Optional.empty());
  }

  ScalingResult run() throws IOException, InterruptedException {
    List<ServerProcess> nodes = arena.cluster().processes();
    try (RegisterLoad load = new RegisterLoad(registers);
        AutoscalerProcess autoscaler =
            new AutoscalerProcess(
                arena.directory(),
                nodes.getFirst().server(),
                nodes.getLast().server(),
                List.of(),
                "--max=5",
                "--interval=1s")) {
      Filling filling = new Filling(registers, arena.clients().clients());
      for (int entry = ENTRIES.count(); entry < ENTRIES.total(); entry++) {
        filling.writeBatch(entry);
        Thread.sleep(PRELOAD_PAUSE);
      }
      return throughPeak(load, filling, autoscaler);
    }
  }

  private void start(RegisterLoad load, long peakFromMillis, long peakToMillis) {
    DoubleSupplier readRate =
        () -> {
          long now = System.currentTimeMillis();
          return READS_PER_SECOND * (now >= peakFromMillis && now < peakToMillis ? PEAK_FACTOR : 1);
        };
    List<StoreClient> clients = arena.clients().clients();
    load.startReads(
        clients.subList(0, READERS),
        new Traffic(ENTRIES.count(), ENTRIES.large(), readRate, reads));
    load.startWrites(
        clients.get(READERS), new Traffic(0, ENTRIES.count(), () -> WRITES_PER_SECOND, writes));
  }

  private ScalingResult throughPeak(
      RegisterLoad load, Filling filling, AutoscalerProcess autoscaler)
      throws IOException, InterruptedException {
    long from = System.currentTimeMillis() + QUIET.plus(LEAD).toMillis();
    long to = from + PEAK.toMillis();
    start(load, from, to);
    admin.act(
        "event-add",
        Map.of(
            "name",
            "peak",
            "from",
            Long.toString(from),
            "to",
            Long.toString(to),
            "factor",
            Integer.toString(PEAK_FACTOR)),
        null);
    progress.printf("Announced a peak in %d s.%n", QUIET.plus(LEAD).toSeconds());

    long ordered =
        await(autoscaler, "the start script has run", () -> !autoscaler.scriptsRun().isEmpty());
    restart(autoscaler);
    long serving =
        await(
            autoscaler,
            "four nodes serve",
            () ->
                admin.status(false).nodes().stream()
                        .filter(node -> node.health() == NodeHealth.ALIVE && node.primaries() > 0)
                        .count()
                    == 4);
    await(autoscaler, "the peak begins", () -> System.currentTimeMillis() >= from);
    await(autoscaler, "the peak ends", () -> System.currentTimeMillis() >= to);
    boolean kept = !hasOrderedDrain(autoscaler);
    await(autoscaler, "the drain is ordered", () -> hasOrderedDrain(autoscaler));
    restart(autoscaler);
    long removed = await(autoscaler, "three nodes hold all copies", this::hasThreeCompleteNodes);

    load.stop();
    Latencies written = writes.endInterval();
    return new ScalingResult(
        (from - ordered) / 1000,
        (from - serving) / 1000,
        kept,
        (removed - to) / 1000,
        autoscaler.scriptsRun(),
        (int) written.count(),
        (int) (written.errorCount() + reads.endInterval().errorCount()),
        (int) filling.countLost());
  }

  private static boolean hasOrderedDrain(AutoscalerProcess autoscaler) throws IOException {
    return autoscaler.log().stream().anyMatch(line -> line.contains(": drain node"));
  }

  private boolean hasThreeCompleteNodes() throws IOException {
    StatusReport status = admin.status(false);
    if (!status.away().isEmpty()) {
      throw new IOException("a node went down while it held copies");
    }
    return status.nodes().size() == 3 && status.totals().underReplicated() == 0;
  }

  private void restart(AutoscalerProcess autoscaler) throws IOException, InterruptedException {
    progress.println("Killing and restarting the autoscaler.");
    autoscaler.killAndRestart();
  }

  /** Returns the wall-clock time at which the condition was met. */
  private long await(
      AutoscalerProcess autoscaler, String what, Poll.Condition<IOException> condition)
      throws IOException, InterruptedException {
    if (!Poll.until(
        TIMEOUT,
        () -> {
          autoscaler.printNewLines(progress);
          return condition.isMet();
        })) {
      throw new IOException("timed out waiting until " + what);
    }
    progress.println("Now " + what + ".");
    return System.currentTimeMillis();
  }
}
