package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.IsolatedNetwork;
import io.starling.chaos.harness.process.LinkCondition;
import io.starling.chaos.harness.process.Poll;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.chaos.harness.workload.StoreClient;
import io.starling.chaos.harness.workload.Workload;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.StatusReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Takes each of three zones away under load, and then restarts every node. */
final class ZonesRun {
  static final int ZONES = 3;

  private static final Duration NEAR_ROUND_TRIP = Duration.ofMillis(1);
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(5);

  /** A zone stays away this long after its grace, so that the others replace what they can. */
  private static final int REPAIR_SECONDS = 20;

  private final Arena arena;
  private final ClusterOptions options;
  private final ClusterUnderTest cluster;
  private final Operator operator;
  private final StoredKeys stored;
  private final PrintWriter progress;
  private final List<String> zones;
  private final long startNanos = System.nanoTime();
  private long evicted;

  ZonesRun(Arena arena, ClusterOptions options, Entries entries, PrintWriter progress) {
    this.arena = arena;
    this.options = options;
    this.cluster = arena.cluster();
    this.operator = arena.operator();
    this.stored = new StoredKeys(arena, entries);
    this.progress = progress;
    this.zones = cluster.members().stream().map(ZonesRun::zone).distinct().toList();
  }

  /** Takes the round trip to the last zone. */
  SurvivalReport run(Duration farRoundTrip) throws IOException, InterruptedException {
    delayLinks(farRoundTrip);
    awaitStatus("the new cluster is even", this::isEven);
    stored.write();
    List<StoreClient> clients = arena.clients().clients();
    Workload workload = new Workload(options.load(), clients, arena.joinsSlots());
    long loadNanos = System.nanoTime();
    workload.start();
    Check completed;
    try {
      completed = runPhases();
    } finally {
      workload.stop();
    }
    long nanos = System.nanoTime() - loadNanos;
    List<Check> checks = new ArrayList<>(List.of(completed));
    if (completed.held()) {
      checks.add(atEnd("every node has its share of the copies", this::isEven));
      checks.add(atEnd("the far zone leads no segment", this::hasNearPrimaries));
      countEvictions(cluster.members());
      checks.add(new Check("no key is evicted", evicted == 0, "%,d evicted".formatted(evicted)));
      checks.add(stored.readBack());
      checks.addAll(new Convergence(arena).checks());
    }
    return SurvivalReport.of(
        options.setting("starling"), List.of(), workload.judge(clients.getFirst()), checks, nanos);
  }

  private void delayLinks(Duration farRoundTrip) {
    IsolatedNetwork network = cluster.network().orElseThrow();
    List<ServerProcess> nodes = cluster.processes();
    for (int from = 0; from < nodes.size(); from++) {
      for (int to = 0; to < nodes.size(); to++) {
        List<String> ends = List.of(zone(nodes.get(from)), zone(nodes.get(to)));
        if (!ends.getFirst().equals(ends.getLast())) {
          Duration roundTrip = ends.contains(zones.getLast()) ? farRoundTrip : NEAR_ROUND_TRIP;
          network.set(
              from, to, LinkCondition.CLEAR.withDelay(roundTrip.dividedBy(2), Duration.ZERO));
        }
      }
    }
  }

  private Check runPhases() throws InterruptedException {
    String what = "every outage and restart ends without an operator";
    try {
      for (String zone : zones) {
        takeAway(zone);
      }
      for (ServerProcess node : cluster.members()) {
        restart(node);
      }
      return new Check(what, true, "yes");
    } catch (IOException failed) {
      return new Check(what, false, String.valueOf(failed.getMessage()));
    }
  }

  private void takeAway(String zone) throws IOException, InterruptedException {
    List<ServerProcess> lost =
        cluster.members().stream().filter(node -> zone(node).equals(zone)).toList();
    countEvictions(lost);
    say("killing " + zone);
    cluster.lose(lost);
    awaitStatus(
        "all segments are served without " + zone,
        status ->
            isServed(status)
                && status.nodes().stream().noneMatch(node -> node.zone().equals(zone)));
    awaitStatus(
        "the grace of " + zone + " is over",
        status ->
            status.away().stream()
                .allMatch(node -> node.awaySeconds() >= node.graceSeconds() + REPAIR_SECONDS));
    for (ServerProcess node : lost) {
      cluster.launch(node);
    }
    awaitStatus("every segment is in all zones again", this::isWhole);
    cluster.awaitReady(STEP_TIMEOUT);
  }

  private void restart(ServerProcess node) throws IOException, InterruptedException {
    countEvictions(List.of(node));
    cluster.leave(node, STEP_TIMEOUT);
    cluster.launch(node);
    cluster.awaitReady(STEP_TIMEOUT);
    awaitStatus(node.server().name() + " has restarted", this::isWhole);
  }

  /** Call it once for each process, before it ends. */
  private void countEvictions(List<ServerProcess> nodes) throws IOException {
    for (ServerProcess node : nodes) {
      evicted += (long) Operator.requireMetric(node, "starling_keys_evicted_total");
    }
  }

  private static boolean isServed(StatusReport status) {
    return status.totals().withoutPrimary() == 0;
  }

  private boolean isWhole(StatusReport status) {
    return isServed(status)
        && status.nodes().size() == options.nodes()
        && status.totals().underReplicated() == 0
        && status.totals().crowded() == 0;
  }

  /** To within a twentieth, or one copy. */
  private boolean isEven(StatusReport status) {
    double share = (double) status.totals().segments() * ZONES / options.nodes();
    return isWhole(status)
        && status.nodes().stream()
            .allMatch(node -> Math.abs(node.copies() - share) <= Math.max(1, share / 20));
  }

  private boolean hasNearPrimaries(StatusReport status) {
    return status.nodes().stream()
        .noneMatch(node -> node.zone().equals(zones.getLast()) && node.primaries() > 0);
  }

  private Check atEnd(String what, Predicate<StatusReport> state) throws InterruptedException {
    return new Check(what, Poll.until(STEP_TIMEOUT, () -> allSee(state)), placement());
  }

  private void awaitStatus(String what, Predicate<StatusReport> state)
      throws IOException, InterruptedException {
    operator.await(what, STEP_TIMEOUT, () -> allSee(state));
    say(what + "; " + placement());
  }

  private boolean allSee(Predicate<StatusReport> state) {
    return cluster.members().stream()
        .allMatch(
            node -> operator.seenBy(node, /* withSegments= */ false).filter(state).isPresent());
  }

  private String placement() {
    List<NodeReport> nodes = operator.nodes();
    List<String> parts = new ArrayList<>();
    for (String zone : zones) {
      List<NodeReport> own = nodes.stream().filter(node -> node.zone().equals(zone)).toList();
      parts.add(
          "%s holds %s and leads %d"
              .formatted(
                  zone,
                  own.stream().map(NodeReport::copies).toList(),
                  own.stream().mapToInt(NodeReport::primaries).sum()));
    }
    return String.join(", ", parts);
  }

  private static String zone(ServerProcess node) {
    return StarlingNode.zone(node.server());
  }

  private void say(String text) {
    progress.printf(
        "%5d s  %s%n", Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(), text);
    progress.flush();
  }
}
