package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.HttpProbe;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.chaos.harness.workload.LoadSecond;
import io.starling.chaos.harness.workload.StoreClient;
import io.starling.chaos.harness.workload.Workload;
import io.starling.chaos.harness.workload.WorkloadReport;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.StatusReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Grows a cluster under load, kills one of its zones, and drains it back to its first size. */
final class ResizeRun {
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration CALM = Duration.ofSeconds(5);

  /** Times are seconds since the load began. */
  private record Phase(String name, long from, long to, long failedReads, boolean allowsErrors) {}

  private interface Step {
    void run() throws IOException, InterruptedException;
  }

  private final Arena arena;
  private final ClusterOptions options;
  private final ClusterUnderTest cluster;
  private final Operator operator;
  private final StoredKeys stored;
  private final PrintWriter progress;
  private final Map<ServerProcess, NodeReader> readers = new LinkedHashMap<>();
  private final AtomicLong failedReads = new AtomicLong();
  private final List<Phase> phases = new ArrayList<>();
  private long startNanos;

  ResizeRun(Arena arena, ClusterOptions options, Entries entries, PrintWriter progress) {
    this.arena = arena;
    this.options = options;
    this.cluster = arena.cluster();
    this.operator = arena.operator();
    this.stored = new StoredKeys(arena, entries);
    this.progress = progress;
  }

  SurvivalReport run() throws IOException, InterruptedException {
    stored.write();
    List<StoreClient> clients = arena.clients().clients();
    Workload workload = new Workload(options.load(), clients, arena.joinsSlots());
    startNanos = System.nanoTime();
    workload.start();
    Check completed;
    try {
      completed = runPhases();
    } finally {
      readers.values().forEach(NodeReader::close);
      workload.stop();
    }
    long nanos = System.nanoTime() - startNanos;
    List<Check> checks = new ArrayList<>(List.of(completed));
    if (completed.held()) {
      say("reading back all keys and comparing replicas");
      checks.add(stored.readBack());
      checks.addAll(new Convergence(arena).checks());
    }
    WorkloadReport judged = workload.judge(clients.getFirst());
    phases.forEach(phase -> checks.add(check(phase, judged)));
    return SurvivalReport.of(options.setting("starling"), List.of(), judged, checks, nanos);
  }

  private Check runPhases() throws InterruptedException {
    String what = "every phase completes";
    try {
      phase(
          "growing to " + cluster.processes().size() + " nodes",
          /* allowsErrors= */ false,
          this::grow);
      phase("replacing the copies of a lost zone", /* allowsErrors= */ true, this::loseZone);
      phase("shrinking to " + options.nodes() + " nodes", /* allowsErrors= */ false, this::shrink);
      return new Check(what, true, "yes");
    } catch (IOException failed) {
      return new Check(what, false, String.valueOf(failed.getMessage()));
    }
  }

  private void phase(String name, boolean allowsErrors, Step step)
      throws IOException, InterruptedException {
    say(name);
    long from = elapsed().toSeconds();
    step.run();
    // The workload counts errors by the second, so no second may belong to two phases.
    long to = elapsed().toSeconds() + 1;
    Thread.sleep(Duration.ofSeconds(to).minus(elapsed()));
    phases.add(new Phase(name, from, to, failedReads.getAndSet(0), allowsErrors));
  }

  private void grow() throws IOException, InterruptedException {
    List<ServerProcess> all = cluster.processes();
    readFromReadyNodes();
    for (ServerProcess node : all.subList(options.nodes(), all.size())) {
      cluster.launch(node);
    }
    operator.await("every node has been ready", STEP_TIMEOUT, this::readFromReadyNodes);
    say("every node has been ready");
    awaitStatus(
        "every node has half its share, and every segment is in all zones",
        status ->
            status.totals().crowded() == 0
                && status.nodes().stream()
                    .allMatch(
                        node -> 2 * node.primaries() * all.size() >= status.totals().segments()));
    operator.awaitSpread(CALM, STEP_TIMEOUT);
  }

  /** Sends reads to each node from its first readiness on. True once all nodes get them. */
  private boolean readFromReadyNodes() {
    for (ServerProcess node : cluster.members()) {
      if (!readers.containsKey(node)
          && HttpProbe.get(Operator.admin(node), "/readyz").isPresent()) {
        readers.put(
            node,
            new NodeReader(node.server(), stored.registers(), arena.timeout(), this::readFailed));
      }
    }
    return readers.size() == cluster.members().size();
  }

  private void readFailed(String error) {
    failedReads.incrementAndGet();
    say(error);
  }

  private void loseZone() throws IOException, InterruptedException {
    String zone = StarlingNode.zone(cluster.members().getFirst().server());
    List<ServerProcess> lost =
        cluster.members().stream()
            .filter(node -> StarlingNode.zone(node.server()).equals(zone))
            .toList();
    lost.forEach(this::stopReading);
    cluster.lose(lost);
    awaitStatus("the copies of " + zone + " are replaced", status -> status.away().isEmpty());
  }

  private void shrink() throws IOException, InterruptedException {
    List<ServerProcess> members = cluster.members();
    List<ServerProcess> leaving = members.subList(options.nodes(), members.size());
    for (ServerProcess node : leaving) {
      String _ = operator.tell(node, "drain", Map.of());
    }
    awaitStatus(
        "the nodes are drained",
        status ->
            status.nodes().stream().filter(node -> node.health() == NodeHealth.DRAINED).count()
                == leaving.size());
    say("drained " + leaving.size() + " nodes");
    for (ServerProcess node : leaving) {
      stopReading(node);
      cluster.leave(node, STEP_TIMEOUT);
    }
    cluster.awaitReady(STEP_TIMEOUT);
  }

  private void stopReading(ServerProcess node) {
    Objects.requireNonNull(readers.remove(node)).close();
  }

  /** Waits until each node sees all others, full replication and the given state. */
  private void awaitStatus(String what, Predicate<StatusReport> state)
      throws IOException, InterruptedException {
    List<ServerProcess> members = cluster.members();
    Predicate<StatusReport> reached =
        state.and(status ->
            status.nodes().size() == members.size() && status.totals().underReplicated() == 0);
    operator.await(
        what,
        STEP_TIMEOUT,
        () ->
            members.stream()
                .allMatch(node ->
                    operator.seenBy(node, /* withSegments= */ false).filter(reached).isPresent()));
  }

  private static Check check(Phase phase, WorkloadReport load) {
    long errors =
        phase.failedReads()
            + load.seconds().stream()
                .filter(each -> each.second() >= phase.from() && each.second() < phase.to())
                .mapToLong(LoadSecond::failed)
                .sum();
    return new Check(
        phase.name() + (phase.allowsErrors() ? " needs no operator" : " causes no client error"),
        phase.allowsErrors() || errors == 0,
        "%d s, %,d errors".formatted(phase.to() - phase.from(), errors));
  }

  private void say(String text) {
    progress.printf("%5d s  %s%n", elapsed().toSeconds(), text);
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }
}
