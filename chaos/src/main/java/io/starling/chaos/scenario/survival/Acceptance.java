package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.OwnDisks;
import io.starling.chaos.harness.arena.Staging;
import io.starling.chaos.harness.arena.Staging.Flags;
import io.starling.chaos.harness.faults.Means;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * A cluster that is started for a plan, put through it, and taken down.
 *
 * @param recovery who deals with a connection that has ended
 */
record Acceptance(
    ClusterOptions cluster, ServerOption server, Recovery recovery, PrintWriter progress) {
  /**
   * How long former holders keep their copies, and how long a node may be away before it is
   * replaced: a run shall see the end of it.
   */
  private static final Flags FLAGS =
      new Flags(List.of(), List.of("--probation", "8s", "--grace", "15s"));

  /** As many as there are copies, so that each segment has one in each. */
  private static final int ZONES = 3;

  /** What is done with a cluster. */
  @FunctionalInterface
  interface Trial {
    /**
     * @param run makes one run on it, and may be asked for several
     */
    SurvivalReport on(Arena arena, Supplier<SurvivalRun> run)
        throws IOException, InterruptedException;
  }

  /**
   * @param seed of the calls
   * @param timeMax after which no further fault begins
   * @throws IOException if the cluster does not come up
   */
  SurvivalReport run(List<PlannedFault> plan, long seed, Duration timeMax)
      throws IOException, InterruptedException {
    List<Scenario> scenarios = plan.stream().map(PlannedFault::scenario).toList();
    return run(
        scenarios, (arena, run) -> run.get().run(plan, cluster.load().withSeed(seed), timeMax));
  }

  /**
   * @param scenarios that the cluster has to be fit for
   * @throws IOException if it does not come up
   */
  SurvivalReport run(List<Scenario> scenarios, Trial trial)
      throws IOException, InterruptedException {
    int latecomers =
        scenarios.stream().anyMatch(scenario -> scenario.state().needsNewcomer()) ? 1 : 0;
    OwnDisks ground =
        OwnDisks.ofAll(server.redis().isPresent() ? "redis" : "node", cluster.nodes() + latecomers);
    try (Arena arena = Arena.open(cluster, staging(scenarios, latecomers, ground))) {
      SurvivalReport report =
          trial.on(arena, () -> new SurvivalRun(arena, ground, server.setting(cluster), progress));
      arena.settle(report, progress);
      return report;
    }
  }

  private Staging staging(List<Scenario> scenarios, int latecomers, OwnDisks ground) {
    Staging staging =
        Staging.of(needs(scenarios, Means.NETWORK), recovery)
            .withRedis(server.redis())
            .withLatecomers(latecomers)
            .withFlags(FLAGS)
            .withClocks(needs(scenarios, Means.CLOCKS))
            .withZones(needs(scenarios, Means.ZONES) ? ZONES : 1);
    return needs(scenarios, Means.DISK) ? staging.withGround(ground) : staging;
  }

  private static boolean needs(List<Scenario> scenarios, Means means) {
    return scenarios.stream().anyMatch(scenario -> scenario.needs(means));
  }
}
