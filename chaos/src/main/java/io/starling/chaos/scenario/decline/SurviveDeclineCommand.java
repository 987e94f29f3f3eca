package io.starling.chaos.scenario.decline;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.arena.Staging;
import io.starling.chaos.harness.faults.Means;
import io.starling.chaos.harness.process.MemoryPressure;
import io.starling.chaos.harness.process.ProcessorLimit;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling survive-decline}. */
@Command(
    name = "survive-decline",
    header = "Check that a degrading node is evacuated before it fails.",
    description = {
      "%nRuns a local cluster under mixed load. The last node suffers growing disk latency,"
          + " memory pressure and CPU steal, and is then killed. Needs root and strace.",
      "%nPasses if that node has handed over all primary roles by then, no other node was"
          + " marked degraded, and clients saw no errors or wrong replies.",
      "%nWith --healthy the load is bursty, no fault is injected, and no node may be marked"
          + " degraded."
    },
    footer = {
      "%nExamples:",
      "    starling survive-decline --rate 1000",
      "    starling survive-decline --rate 1000 --only steal",
      "    starling survive-decline --rate 1000 --healthy 3600",
      "%nExit codes: 0 passed, 1 failed, 2 invalid arguments."
    })
public final class SurviveDeclineCommand extends ScenarioCommand {

  @Option(
      names = "--step",
      paramLabel = "SECONDS",
      description = "Duration of each of the eight steps. Default: ${DEFAULT-VALUE}.")
  private int stepSeconds = 18;

  @Option(
      names = "--only",
      paramLabel = "disk|memory|steal",
      description = "Inject only this kind of degradation. Default: all.")
  private @Nullable Trouble only;

  @Option(
      names = {"--healthy", "--calm"},
      paramLabel = "SECONDS",
      description = "Test for false alarms: run this long without faults.")
  private int calmSeconds;

  @Option(names = "--seed", paramLabel = "N", description = SEED_HELP)
  private long seed = 1;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws Exception {
    Set<Trouble> troubles = only == null ? EnumSet.allOf(Trouble.class) : EnumSet.of(only);
    if (calmSeconds == 0) {
      requireMeans(troubles);
    }
    Staging staging = Staging.of(/* parted= */ false, Recovery.BY_CLIENT);
    try (Arena arena = Arena.open(cluster, staging)) {
      DeclineReport result =
          calmSeconds > 0
              ? new CalmRun(arena, cluster, progress()).run(Duration.ofSeconds(calmSeconds), seed)
              : new DeclineRun(arena, cluster, troubles, progress())
                  .run(Duration.ofSeconds(stepSeconds), seed);
      arena.settle(result, progress());
      return print(result);
    }
  }

  private static void requireMeans(Set<Trouble> troubles) throws IOException {
    for (Trouble trouble : troubles) {
      Optional<String> obstacle =
          switch (trouble) {
            case DISK -> Means.TRACING.obstacle();
            case MEMORY -> MemoryPressure.obstacle();
            case STEAL -> ProcessorLimit.obstacle();
          };
      if (obstacle.isPresent()) {
        throw new IOException("cannot degrade a node on this machine: " + obstacle.get());
      }
    }
  }
}
