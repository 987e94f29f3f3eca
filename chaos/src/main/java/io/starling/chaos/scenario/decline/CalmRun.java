package io.starling.chaos.scenario.decline;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.workload.ClientPool;
import io.starling.chaos.harness.workload.StoreClient;
import io.starling.chaos.harness.workload.Workload;
import io.starling.chaos.harness.workload.WorkloadReport;
import io.starling.chaos.harness.workload.WorkloadSettings;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Load that comes in gusts, on nodes that are well: none of them may leave. */
final class CalmRun {
  /** Of the usual load, that a gust brings on top of it. */
  private static final int GUST = 2;

  private static final int GUST_MILLIS_MAX = 15_000;
  private static final int STEPS_TO_SAY = 20;
  private static final Duration ROUND_MAX = Duration.ofMinutes(5);

  /** One for those who always call, one for those who come in gusts. */
  private static final int SEEDS_A_ROUND = 2;

  private final Arena arena;
  private final ClusterOptions cluster;
  private final Lookout lookout;
  private final PrintWriter progress;

  CalmRun(Arena arena, ClusterOptions cluster, PrintWriter progress) {
    this.arena = arena;
    this.cluster = cluster;
    this.lookout = new Lookout(arena.operator());
    this.progress = progress;
  }

  /** In rounds: what clients were told is judged after each, and forgotten. */
  DeclineReport run(Duration time, long seed) throws InterruptedException {
    Duration first = time.compareTo(ROUND_MAX) < 0 ? time : ROUND_MAX;
    DeclineReport all = round(first, seed);
    long rounds = 1;
    for (Duration left = time.minus(first); all.held() && left.isPositive(); rounds++) {
      Duration next = left.compareTo(ROUND_MAX) < 0 ? left : ROUND_MAX;
      all = all.and(round(next, seed + SEEDS_A_ROUND * rounds));
      left = left.minus(next);
    }
    return all;
  }

  private DeclineReport round(Duration time, long seed) throws InterruptedException {
    List<StoreClient> clients = arena.clients().clients();
    Workload usual = new Workload(cluster.load().withSeed(seed), clients);
    WorkloadReport gusty;
    try (ClientPool more =
        arena.clients(
            arena.cluster().addresses(cluster.port()), cluster.port(), cluster.threads())) {
      Workload gusts = new Workload(gusts(cluster.load(), seed + 1), more.clients());
      usual.start();
      gusts.start();
      try {
        blow(gusts, time, new SplittableRandom(seed));
      } finally {
        gusts.resume();
        gusts.stop();
        usual.stop();
      }
      gusty = gusts.judge(more.clients().getFirst());
    }
    List<String> failings = new ArrayList<>();
    lookout.ailing().forEach(node -> failings.add("healthy node was marked degraded: " + node));
    if (gusty.errorCount() > 0 || !gusty.findings().isClean()) {
      failings.add("burst clients failed: " + gusty.errors() + gusty.findings());
    }
    String story =
        "%,d s, %,d requests in bursts; highest failure risk %.3f"
            .formatted(time.toSeconds(), gusty.operations(), lookout.riskMax());
    return DeclineReport.of(
        cluster.setting("starling"), List.of(story), failings, usual.judge(clients.getFirst()));
  }

  /** Half as many lanes lie in other slots, so that nobody else writes the same keys. */
  private static WorkloadSettings gusts(WorkloadSettings usual, long seed) {
    return new WorkloadSettings(
        usual.threads(),
        usual.clientsPerKey(),
        usual.lanes() / 2,
        usual.operationsPerGeneration(),
        usual.mix(),
        GUST * usual.callsPerSecond(),
        seed,
        usual.promise());
  }

  private void blow(Workload gusts, Duration time, SplittableRandom random)
      throws InterruptedException {
    long began = System.nanoTime();
    for (int step = 0; System.nanoTime() - began < time.toNanos(); step++) {
      if (step % 2 == 0) {
        gusts.pause();
      } else {
        gusts.resume();
      }
      Thread.sleep(random.nextInt(GUST_MILLIS_MAX));
      var _ = lookout.look();
      double risk = lookout.risk(arena.cluster().members());
      if (step % STEPS_TO_SAY == 0) {
        progress.printf(
            "%,6d s  highest risk %.3f now, %.3f so far; %d nodes degraded%n",
            (System.nanoTime() - began) / 1_000_000_000,
            risk,
            lookout.riskMax(),
            lookout.ailing().size());
      }
    }
  }
}
