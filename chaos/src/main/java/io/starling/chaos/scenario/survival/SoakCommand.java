package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling soak}. */
@Command(
    name = "soak",
    header = "Keep a cluster under load and faults for hours.",
    description = {
      "%nRepeats `starling chaos` in rounds on one cluster. Each round also checks that"
          + " deleted keys stay deleted and that resource use does not grow. Keys are deleted"
          + " after each round, so the test can run for days.",
      "%nStops at the first failed round and keeps its data and logs."
    },
    footer = {
      "%nExamples:",
      "    starling soak --duration 28800      eight hours of all supported scenarios",
      "    starling soak all/kill all/partition --faults 20",
      "%nExit codes: 0 passed, 1 failed or unsupported on this machine, 2 invalid arguments."
    })
public final class SoakCommand extends ScenarioCommand {
  @Mixin private WantedScenarios scenarios = new WantedScenarios();

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      description =
          "Start no round after this time. At 180 or more, every check must be conclusive; up to"
              + " six rounds without restarts are added if the leak check needs them. Default:"
              + " ${DEFAULT-VALUE}.")
  private int seconds = 3600;

  @Option(
      names = "--faults",
      paramLabel = "N",
      description = "Faults per round. Default: ${DEFAULT-VALUE}.")
  private int faults = 6;

  @Option(names = "--seed", paramLabel = "N", description = SEED_HELP)
  private long seed = 1;

  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private ServerOption server = new ServerOption();

  @Override
  public Integer call() throws Exception {
    cluster.check(spec, faults);
    List<String> obstacles = new ArrayList<>();
    List<Scenario> possible = scenarios.possible(server, cluster, obstacles);
    obstacles.forEach(progress()::println);
    if (possible.isEmpty()) {
      return 1;
    }
    Soak soak = new Soak(possible, faults, cluster.nodes(), seed, Duration.ofSeconds(seconds));
    Acceptance acceptance = new Acceptance(cluster, server, Recovery.BY_CALLER, progress());
    SurvivalReport result =
        acceptance.run(
            possible,
            (arena, runs) ->
                soak.run(
                    new SoakRounds(arena, runs, cluster.load(), progress()), System::nanoTime));
    return print(scenarios.areNamed() ? result.withoutObstacles(obstacles) : result);
  }
}
