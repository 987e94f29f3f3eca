package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ReportOption;
import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code starling survive}. */
@Command(
    name = "survive",
    mixinStandardHelpOptions = true,
    description = {
      "What `starling chaos` does, for faults that follow each other in turn while clients write,"
          + " and without a report in files.",
      "Ends with 0 only if everything held."
    })
public final class SurviveCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private ServerOption server = new ServerOption();
  @Mixin private ReportOption report = new ReportOption();

  @Option(
      names = "--faults",
      paramLabel = "FAULT",
      split = ",",
      defaultValue = "kill",
      converter = FaultWord.class,
      description = "Taken in turn, see `starling chaos --list`. Default: ${DEFAULT-VALUE}.")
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
      defaultValue = "20",
      description = "Faults, one after the other. Default: ${DEFAULT-VALUE}.")
  private int count = 20;

  @Option(
      names = "--hold",
      paramLabel = "SECONDS",
      description =
          "How long each fault lasts. Default: 3 for kill, 25 for stop, 10 for partition, and so on.")
  private @Nullable Integer holdSeconds;

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      defaultValue = "1800",
      description = "No fault begins later than this. Default: ${DEFAULT-VALUE}.")
  private int seconds = 1800;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Of calls, victims and pauses; not of their timing. Default: ${DEFAULT-VALUE}.")
  private long seed = 1;

  @Override
  public Integer call() throws Exception {
    cluster.check(spec, count);
    List<Scenario> scenarios = faults.stream().map(this::scenario).toList();
    cluster.provide(scenarios.stream().mapToInt(Scenario::nodesMin).max().orElse(1));
    List<PlannedFault> plan = PlannedFault.plan(scenarios, count, cluster.nodes(), seed);
    SurvivalReport result =
        new Acceptance(cluster, server, Recovery.BY_CALLER, report.progress(spec))
            .run(plan, seed, Duration.ofSeconds(seconds))
            .withAllOf(plan.size());
    return report.print(spec, result);
  }

  private Scenario scenario(Fault fault) {
    if (holdSeconds == null) {
      return new Scenario(State.WRITING, fault);
    }
    if (holdSeconds < 0) {
      throw new ParameterException(spec.commandLine(), "--hold: give 0 seconds or more");
    }
    return new Scenario(State.WRITING, List.of(fault), Duration.ofSeconds(holdSeconds));
  }
}
