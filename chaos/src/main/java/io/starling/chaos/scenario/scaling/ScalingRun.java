package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.Poll;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.StarlingNode;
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
    try (PeakLoad load = new PeakLoad(arena.cluster().addresses(ClientPort.CLUSTER).getFirst());
        AutoscalerProcess autoscaler =
            new AutoscalerProcess(
                arena.directory(),
                nodes.getFirst().server(),
                nodes.getLast().server(),
                List.of(),
                "--max=5",
                "--interval=1s")) {
      load.start();
      return throughPeak(load, autoscaler);
    }
  }

  private ScalingResult throughPeak(PeakLoad load, AutoscalerProcess autoscaler)
      throws IOException, InterruptedException {
    long from = System.currentTimeMillis() + QUIET.plus(LEAD).toMillis();
    long to = from + PEAK.toMillis();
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
            Integer.toString(PeakLoad.PEAK_FACTOR)),
        null);
    load.peak(from, to);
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

    int lost = load.finishAndCountLost();
    return new ScalingResult(
        (from - ordered) / 1000,
        (from - serving) / 1000,
        kept,
        (removed - to) / 1000,
        autoscaler.scriptsRun(),
        load.acknowledged(),
        load.failed(),
        lost);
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
