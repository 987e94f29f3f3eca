package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code starling survive}. */
@Command(
    name = "survive",
    header = "Repeat chosen faults while clients write.",
    description = {
      "%nLike `starling chaos`, but cycles through --faults while clients write, and writes no"
          + " report files.",
      "%nExits with 0 only if all checks pass."
    })
public final class SurviveCommand extends ScenarioCommand {
  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private ServerOption server = new ServerOption();

  @Option(
      names = "--faults",
      paramLabel = "FAULT",
      split = ",",
      defaultValue = "kill",
      converter = FaultWord.class,
      description =
          "Faults to cycle through; see `starling chaos --list`. Default: ${DEFAULT-VALUE}.")
  private List<Fault> faults = List.of(Fault.KILL);

  /** A word of the command line. */
  static final class FaultWord implements ITypeConverter<Fault> {
    @Override
    public Fault convert(String word) {
      try {
        return Fault.ofWord(word);
      } catch (IllegalArgumentException unknown) {
        throw new TypeConversionException(unknown.getMessage());
      }
    }
  }

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Number of faults. Default: ${DEFAULT-VALUE}.")
  private int count = 20;

  @Option(
      names = "--hold",
      paramLabel = "SECONDS",
      description = "Duration of each fault. The default varies: kill 3, stop 25, partition 10.")
  private @Nullable Integer holdSeconds;

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      description = "Start no fault after this time. Default: ${DEFAULT-VALUE}.")
  private int seconds = 1800;

  @Option(names = "--seed", paramLabel = "N", description = SEED_HELP)
  private long seed = 1;

  @Override
  public Integer call() throws Exception {
    cluster.check(spec, count);
    List<Scenario> scenarios = faults.stream().map(this::scenario).toList();
    cluster.provide(scenarios.stream().mapToInt(Scenario::nodesMin).max().orElse(1));
    List<PlannedFault> plan = PlannedFault.plan(scenarios, count, cluster.nodes(), seed);
    SurvivalReport result =
        new Acceptance(cluster, server, Recovery.BY_CALLER, progress())
            .run(plan, seed, Duration.ofSeconds(seconds))
            .withAllOf(plan.size());
    return print(result);
  }

  private Scenario scenario(Fault fault) {
    if (holdSeconds == null) {
      return new Scenario(State.WRITING, fault);
    }
    if (holdSeconds < 0) {
      throw usageError("--hold must not be negative");
    }
    return new Scenario(State.WRITING, List.of(fault), Duration.ofSeconds(holdSeconds));
  }
}
