package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.OtherOptions;
import io.starling.chaos.harness.arena.ReportOption;
import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import io.starling.node.text.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code starling chaos}. */
@Command(
    name = "chaos",
    header = "See what a cluster of this build survives, before you rely on it.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nRuns a cluster on this machine under a mixed load of a public client library, lets one"
          + " thing after the other go wrong, puts each right again, and says whether everything"
          + " held: no acknowledged write lost, every answer right, all copies equal, nothing"
          + " leaked.",
      "%nA scenario is STATE/FAULT, such as moving/kill: what the cluster is busy with, and what"
          + " happens then. FAULT alone happens while clients write; either may be `all`;"
          + " FAULT+FAULT happen at once, to different nodes, at most one of them of the network."
          + " They come in the order in which they are named. Without any, all that this machine can"
          + " do is tried, in an order that the seed says, while time lasts."
    },
    footer = {
      "%nExamples:",
      "    starling chaos                           five minutes of what comes first of everything",
      "    starling chaos kill partition --count 20",
      "    starling chaos joining/kill+loss         two things at once",
      "    starling chaos moving/all --nodes 4 --client lettuce --mode port1",
      "    starling chaos kill --server redis --nodes 6    the same to a Redis Cluster",
      "%nExit codes: 0 it held, 1 it did not, or what was asked for cannot be had here, 2 wrong"
          + " command line."
    })
public final class ChaosCommand implements Callable<Integer> {
  /** All cells are of one setting, or nobody could compare them. */
  private static final List<String> BESIDE_MATRIX =
      List.of("--seed", "--duration", "--jar", "--directory", "--json");

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private WantedScenarios scenarios = new WantedScenarios();

  @Option(names = "--list", description = "Shows states and faults, and what this machine lacks.")
  private boolean list;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Of order, victims, pauses and calls; not of their timing. Default: ${DEFAULT-VALUE}.")
  private long seed = 1;

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      description =
          "No fault begins later than this. Default: 300, or 3600 if it is said what is to happen:"
              + " then it holds only if there was time for all of it.")
  private @Nullable Integer seconds;

  @Option(
      names = "--count",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Faults, one after the other; 0: each scenario once. Default: ${DEFAULT-VALUE}.")
  private int count;

  @Option(
      names = "--matrix",
      description =
          "Goes on with the matrix of all faults in all states, in chaos/README.md of the source,"
              + " until the time is over.")
  private boolean matrix;

  @Mixin private ReportFiles files = new ReportFiles();
  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private ServerOption server = new ServerOption();
  @Mixin private ReportOption report = new ReportOption();

  @Override
  public Integer call() throws Exception {
    if (list) {
      PrintWriter out = spec.commandLine().getOut();
      out.println(list());
      out.flush();
      return 0;
    }
    cluster.check(spec, count == 0 ? 1 : count);
    PrintWriter progress = report.progress(spec);
    Acceptance acceptance = new Acceptance(cluster, server, Recovery.BY_CALLER, progress);
    if (matrix) {
      return report.print(spec, goOnWithMatrix(acceptance));
    }
    List<String> obstacles = new ArrayList<>();
    List<Scenario> wanted = scenarios.possible(server, cluster, obstacles);
    obstacles.forEach(progress::println);
    if (wanted.isEmpty()) {
      return 1;
    }
    if (!scenarios.areNamed()) {
      Collections.shuffle(wanted, new SplittableRandom(seed));
    }
    int faults = count == 0 ? wanted.size() : count;
    List<PlannedFault> plan = PlannedFault.plan(wanted, faults, cluster.nodes(), seed);
    boolean asked = scenarios.areNamed() || count > 0;
    SurvivalReport result = acceptance.run(plan, seed, timeMax(asked));
    if (asked) {
      result = result.withAllOf(plan.size());
    }
    if (scenarios.areNamed()) {
      result = result.withoutObstacles(obstacles);
    }
    files.write(
        result,
        Origin.of(commandLine(), ofProgram(), result, scenarios.all(), obstacles),
        progress);
    return report.print(spec, result);
  }

  private MatrixReport goOnWithMatrix(Acceptance acceptance) throws Exception {
    OtherOptions.refuse(spec, "--matrix", BESIDE_MATRIX);
    if (!Scenario.all().containsAll(scenarios.all())) {
      throw new ParameterException(
          spec.commandLine(), "--matrix is of single faults, in states in which they are possible");
    }
    return new MatrixRun(acceptance, program())
        .run(scenarios.all(), scenarios.areNamed(), seed, timeMax(/* asked= */ false));
  }

  private Duration timeMax(boolean asked) {
    int byDefault = asked ? 3_600 : 300;
    return Duration.ofSeconds(seconds == null ? byDefault : seconds);
  }

  /** Which program was tried, as far as it can be told. */
  private String ofProgram() {
    try {
      return server.redis().isPresent() ? "redis-server" : Origin.describe(program());
    } catch (IOException classes) {
      return "the classes of this command";
    }
  }

  private Path program() throws IOException {
    return cluster.jar().isPresent() ? cluster.jar().get() : OwnProgram.jar();
  }

  private String commandLine() {
    List<String> arguments = spec.root().commandLine().getParseResult().originalArgs();
    return "starling " + String.join(" ", arguments);
  }

  private static String list() {
    TextTable states = new TextTable("<state", "<of the cluster");
    for (State state : State.values()) {
      states.row(state.word(), state.description());
    }
    TextTable faults = new TextTable("<fault", "<what happens", "<not here");
    for (Fault fault : Fault.values()) {
      faults.row(fault.word(), fault.description(), fault.means().obstacle().orElse(""));
    }
    return states
        + "\n"
        + faults
        + "\nPublished failures of other systems: starling simulate-faults --list\n";
  }
}
