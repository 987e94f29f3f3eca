package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ReportOption;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling soak}. */
@Command(
    name = "soak",
    header = "Keep a cluster under load and faults for hours.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nWhat `starling chaos` does, on one cluster, round after round: after each round everything"
          + " is checked, also that nothing deleted a round before has come back and that no node"
          + " holds a little more each time. Then the keys are deleted, and it goes on. It needs no"
          + " more memory after days than after minutes.",
      "%nEnds with the first round that does not hold; the data and logs of that are kept."
    },
    footer = {
      "%nExamples:",
      "    starling soak --duration 28800      a night of everything that this machine can do",
      "    starling soak all/kill all/partition --faults 20",
      "%nExit codes: 0 it held, 1 it did not, or nothing can be had here, 2 wrong command line."
    })
public final class SoakCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private WantedScenarios scenarios = new WantedScenarios();

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      defaultValue = "3600",
      description =
          "No round begins later than this. From 180 on the run holds only if everything could be"
              + " judged: if faults ended all nodes too often to tell whether they leak, up to six"
              + " calm rounds follow. Default: ${DEFAULT-VALUE}.")
  private int seconds = 3600;

  @Option(
      names = "--faults",
      paramLabel = "N",
      defaultValue = "6",
      description = "In a round, one after the other. Default: ${DEFAULT-VALUE}.")
  private int faults = 6;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Of scenarios, victims, pauses and calls; not of their timing. Default:"
              + " ${DEFAULT-VALUE}.")
  private long seed = 1;

  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private ServerOption server = new ServerOption();
  @Mixin private ReportOption report = new ReportOption();

  @Override
  public Integer call() throws Exception {
    cluster.check(spec, faults);
    PrintWriter progress = report.progress(spec);
    List<String> obstacles = new ArrayList<>();
    List<Scenario> possible = scenarios.possible(server, cluster, obstacles);
    obstacles.forEach(progress::println);
    if (possible.isEmpty()) {
      return 1;
    }
    Soak soak = new Soak(possible, faults, cluster.nodes(), seed, Duration.ofSeconds(seconds));
    Acceptance acceptance = new Acceptance(cluster, server, Recovery.BY_CALLER, progress);
    SurvivalReport result =
        acceptance.run(
            possible,
            (arena, runs) ->
                soak.run(new SoakRounds(arena, runs, cluster.load(), progress), System::nanoTime));
    return report.print(spec, scenarios.areNamed() ? result.withoutObstacles(obstacles) : result);
  }
}
