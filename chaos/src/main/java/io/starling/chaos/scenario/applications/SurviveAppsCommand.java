package io.starling.chaos.scenario.applications;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.arena.Staging;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling survive-apps}. */
@Command(
    name = "survive-apps",
    header = "Check queues, locks and transactions through kills, pauses and moves.",
    description =
        "%nRuns a job queue, a fenced lock, transfers, short-lived lists and transactions across"
            + " segments on four local nodes. Each round moves two busy segments, kills the primary"
            + " of one and pauses that of the other.",
    footer = {
      "%nExamples:",
      "    starling survive-apps --rounds 12",
      "%nExit codes: 0 passed, 1 failed, 2 invalid arguments."
    })
public final class SurviveAppsCommand extends ScenarioCommand {
  /** One more than a segment has copies. */
  private static final int NODES = 4;

  /** A learned group would leave no transaction across segments to test. */
  private static final List<String> NODE_FLAGS =
      List.of("--segments", "4", "--probation", "1s", "--learn-groups", "no");

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Rounds of faults. Default: ${DEFAULT-VALUE}.")
  private int rounds = 4;

  @Option(names = "--seed", paramLabel = "N", description = SEED_HELP)
  private long seed = 1;

  @Option(
      names = "--default-nodes",
      description = "Use three nodes with default settings instead of four with four segments.")
  private boolean defaultNodes;

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    ClusterOptions cluster = new ClusterOptions();
    if (!defaultNodes) {
      cluster.provide(NODES);
    }
    cluster.check(spec, rounds);
    Staging staging =
        Staging.of(/* parted= */ false, Recovery.BY_CALLER)
            .withFlags(new Staging.Flags(List.of(), defaultNodes ? List.of() : NODE_FLAGS));
    try (Arena arena = Arena.open(cluster, staging)) {
      ApplicationsReport result = new ApplicationsRun(arena, seed, progress()).run(rounds);
      arena.settle(result, progress());
      return print(result);
    }
  }
}
