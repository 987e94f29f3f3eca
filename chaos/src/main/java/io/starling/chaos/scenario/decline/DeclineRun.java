package io.starling.chaos.scenario.decline;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.workload.StoreClient;
import io.starling.chaos.harness.workload.Workload;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Clients call, the last node gets worse step by step, and dies. */
final class DeclineRun {
  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration SPREAD_CALM = Duration.ofSeconds(5);
  private static final Duration SPREAD_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration WARM_UP = Duration.ofSeconds(15);
  private static final Duration AFTER = Duration.ofSeconds(10);
  private static final long POLL_MILLIS = 500;

  private final Arena arena;
  private final Set<Trouble> troubles;
  private final ClusterOptions cluster;
  private final Lookout lookout;
  private final ServerProcess victim;
  private final PrintWriter progress;
  private final List<String> story = new ArrayList<>();
  private final List<String> failings = new ArrayList<>();
  private long beganNanos;
  private boolean ails;
  private int primaries;

  /**
   * @param troubles that the node has
   */
  DeclineRun(Arena arena, ClusterOptions cluster, Set<Trouble> troubles, PrintWriter progress) {
    this.arena = arena;
    this.troubles = troubles;
    this.cluster = cluster;
    this.lookout = new Lookout(arena.operator());
    this.victim = arena.cluster().members().getLast();
    this.progress = progress;
  }

  /**
   * @param step how long the node stays as bad as it is
   */
  DeclineReport run(Duration step, long seed) throws IOException, InterruptedException {
    if (troubles.contains(Trouble.STEAL)) {
      moveToSharedHost();
    }
    String id = arena.operator().id(victim);
    arena.operator().awaitSpread(SPREAD_CALM, SPREAD_TIMEOUT);
    List<StoreClient> clients = arena.clients().clients();
    Workload workload = new Workload(cluster.load().withSeed(seed), clients);
    workload.start();
    try {
      Thread.sleep(WARM_UP);
      beganNanos = System.nanoTime();
      watch(id, Duration.ofMillis(POLL_MILLIS), () -> {});
      tell("%s is primary of %d segments".formatted(victim.server().name(), primaries));
      decline(id, step);
      Thread.sleep(AFTER);
    } finally {
      workload.stop();
    }
    List<String> others = lookout.ailing().stream().filter(node -> !node.equals(id)).toList();
    if (!others.isEmpty()) {
      failings.add("healthy nodes were marked degraded: " + others);
    }
    return DeclineReport.of(
        cluster.setting("starling"), story, failings, workload.judge(clients.getFirst()));
  }

  /** What a node takes for its machine changes only with a start. */
  private void moveToSharedHost() throws IOException, InterruptedException {
    victim.machine().shareHost();
    if (!victim.terminate(RESTART_TIMEOUT)) {
      throw new IOException("the node did not exit within " + RESTART_TIMEOUT + " of SIGTERM");
    }
    victim.start();
    arena.cluster().awaitReady(RESTART_TIMEOUT);
  }

  private void decline(String id, Duration step) throws IOException, InterruptedException {
    try (Decline decline = new Decline(troubles, arena.cluster().members(), arena.directory())) {
      while (decline.goesOn()) {
        tell(decline.worsen());
        watch(id, step, decline::pass);
      }
      tell("killing the node, which is primary of %d segments".formatted(primaries));
      victim.kill();
    }
    if (primaries > 0) {
      failings.add("the node was still primary of %d segments when killed".formatted(primaries));
    }
  }

  /** What goes on while the node is watched. */
  private interface Meanwhile {
    void pass() throws IOException;
  }

  private void watch(String id, Duration time, Meanwhile meanwhile)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() - end < 0) {
      meanwhile.pass();
      lookout.look().stream().filter(node -> node.id().equals(id)).forEach(this::seen);
      Thread.sleep(POLL_MILLIS);
    }
  }

  private void seen(NodeReport node) {
    if (node.health() == NodeHealth.AILING != ails) {
      ails = !ails;
      tell(ails ? "node is degraded and starts evacuating" : "node is healthy again");
    }
    if (node.primaries() == 0 && primaries > 0) {
      tell("node has handed over its last primary role");
    }
    primaries = node.primaries();
  }

  private void tell(String what) {
    String line = "%4d s  %s".formatted((System.nanoTime() - beganNanos) / 1_000_000_000, what);
    story.add(line);
    progress.printf("%s; risk %.2f%n", line, lookout.risk(List.of(victim)));
  }
}
