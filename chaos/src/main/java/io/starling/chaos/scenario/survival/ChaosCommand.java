package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import io.starling.chaos.scenario.clients.ClientsCommand;
import io.starling.chaos.scenario.endurance.EnduranceCommand;
import io.starling.chaos.scenario.hotspot.HotSpotCommand;
import io.starling.chaos.scenario.rebalance.RebalanceCommand;
import io.starling.chaos.scenario.scaling.ReplayCommand;
import io.starling.node.text.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling chaos}. */
@Command(
    name = "chaos",
    subcommands = {
      ClientsCommand.class,
      EnduranceCommand.class,
      HotSpotCommand.class,
      RebalanceCommand.class,
      ReplayCommand.class,
      ResizeCommand.class,
      ZonesCommand.class
    },
    commandListHeading = "%nScenarios with their own options:%n",
    header = "Inject faults into a local cluster and check its guarantees.",
    description = {
      "%nRuns a local cluster under mixed load from Jedis or Lettuce, and injects and heals"
          + " one fault at a time. Passes if no acknowledged write is lost, the history is"
          + " linearizable, all replicas are equal and no resources leak.",
      "%nA scenario is STATE/FAULT, such as moving/kill; either part may be `all`. The default"
          + " state is `writing`. FAULT+FAULT injects both at once on different nodes; at most"
          + " one may be a network fault. Scenarios run in the order given. If none is given,"
          + " all that this machine supports run in random order until the time limit."
    },
    footer = {
      "%nExamples:",
      "    starling chaos                           five minutes of random scenarios",
      "    starling chaos kill partition --count 20",
      "    starling chaos joining/kill+loss         two faults at once",
      "    starling chaos moving/all --nodes 4 --client lettuce --mode port1",
      "    starling chaos kill --server redis --nodes 6    test Redis Cluster",
      "%nExit codes: 0 passed, 1 failed or unsupported on this machine, 2 invalid arguments."
    })
public final class ChaosCommand extends ScenarioCommand {

  @Mixin private WantedScenarios scenarios = new WantedScenarios();

  @Option(names = "--list", description = "List states, faults and missing prerequisites.")
  private boolean list;

  @Option(names = "--seed", paramLabel = "N", description = SEED_HELP)
  private long seed = 1;

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      description =
          "Start no fault after this time. Default: 300. With scenarios or --count the default is"
              + " 3600, and running out of time fails the test.")
  private @Nullable Integer seconds;

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Number of faults; 0 runs each scenario once. Default: ${DEFAULT-VALUE}.")
  private int count;

  @Option(
      names = "--matrix",
      description =
          "Extend the matrix in docs/develop/fault-matrix.md. Run from the repository root.")
  private boolean matrix;

  @Mixin private ReportFiles files = new ReportFiles();
  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private ServerOption server = new ServerOption();

  @Override
  public Integer call() throws Exception {
    if (list) {
      PrintWriter out = spec.commandLine().getOut();
      out.println(list());
      out.flush();
      return 0;
    }
    cluster.check(spec, count == 0 ? 1 : count);
    Acceptance acceptance = new Acceptance(cluster, server, Recovery.BY_CALLER, progress());
    if (matrix) {
      return print(goOnWithMatrix(acceptance));
    }
    List<String> obstacles = new ArrayList<>();
    List<Scenario> wanted = scenarios.possible(server, cluster, obstacles);
    obstacles.forEach(progress()::println);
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
        progress());
    return print(result);
  }

  private MatrixReport goOnWithMatrix(Acceptance acceptance) throws Exception {
    // All cells use the same settings, so that they are comparable.
    allowOnly("--matrix", "--seed", "--duration", "--jar", "--directory", "--json");
    if (!Scenario.all().containsAll(scenarios.all())) {
      throw usageError("--matrix accepts only single faults in states that support them");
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
      return "the current class path";
    }
  }

  private Path program() throws IOException {
    return cluster.jar().isPresent() ? cluster.jar().get() : OwnProgram.jar();
  }

  private String commandLine() {
    List<String> arguments = spec.root().commandLine().getParseResult().originalArgs();
    return "starling " + String.join(" ", arguments);
  }

  private String list() {
    TextTable states = new TextTable("<state", "<description");
    for (State state : State.values()) {
      states.row(state.word(), state.description());
    }
    TextTable faults = new TextTable("<fault", "<description", "<missing prerequisite");
    for (Fault fault : Fault.values()) {
      faults.row(fault.word(), fault.description(), fault.means().obstacle().orElse(""));
    }
    TextTable own = new TextTable("<scenario", "<description");
    spec.subcommands()
        .forEach((name, command) ->
            own.row(name, String.join(" ", command.getCommandSpec().usageMessage().header())));
    return states
        + "\n"
        + faults
        + "\n"
        + own
        + "\nPublished failures of other systems: starling simulate-faults --list\n";
  }
}
