package io.starling.chaos.evaluation.lapse;

import io.starling.chaos.evaluation.lapse.DayReport.PolicyDay;
import io.starling.chaos.evaluation.policies.Curve;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ReportOption;
import io.starling.chaos.harness.process.IsolatedNetwork;
import io.starling.node.chart.SvgChart;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.series.Load;
import io.starling.node.cli.series.LoadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling time-lapse}. */
@Command(
    name = "time-lapse",
    header = "Play a recorded day to real nodes, a cluster for each way of deciding what moves.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100,
    description = {
      "%nRuns clusters on this machine, side by side, each node with a narrow line to its clients"
          + " (needs root and tc). Tells them what the load of earlier days was, and plays the last"
          + " day of a record to them, many times faster. Most of the load is on a few neighbouring"
          + " segments at a time, which wander: each day the same way. At first each node leads one"
          + " range of segments.",
      "%nPolicies: static (nothing moves), reactive (goes by what is measured), predictive (goes by"
          + " its forecasts as well).",
      "%nWhat nodes wait for, such as whether a load lasts, they wait for as long as ever, which is"
          + " longer in a day that is shorter. So they are told to wait little: --strategy aggressive."
    },
    defaultValueProvider = TimeLapseCommand.Defaults.class,
    footer = {
      "%nThe table: a violation-second is a second in which one node filled more than 80 %% of its"
          + " line. early: moves of segments that were cold then, and hot an hour later. Below it:"
          + " how early each cluster was prepared for the peak of the day.",
      "%nExamples:",
      "    starling time-lapse requests-per-minute.csv.gz --step 1m --svg day.svg",
      "    starling time-lapse requests.csv --policy reactive,predictive --hours 8",
      "%nExit codes: 0 predictive had no more violation-seconds than reactive, 1 it had, 2 wrong"
          + " command line."
    })
public final class TimeLapseCommand implements Callable<Integer> {
  private static final int DAY_HOURS = 24;

  /** What other commands have another default for. */
  static final class Defaults implements IDefaultValueProvider {
    /** So many that a range of a few can be parted; and clients that do not wait for each other. */
    private static final Map<String, String> VALUES = Map.of("--segments", "64", "--threads", "64");

    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
      return argument instanceof OptionSpec option ? VALUES.get(option.longestName()) : null;
    }
  }

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FILE", description = "The load of a service over days: CSV or .gz.")
  private Path file = Path.of("");

  @Option(
      names = "--policy",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "static,reactive,predictive",
      description = "Default: ${DEFAULT-VALUE}.")
  private List<DayPolicy> policies = List.of();

  @Option(
      names = "--speed",
      paramLabel = "TIMES",
      defaultValue = "60",
      description = "How much faster than it was. Default: ${DEFAULT-VALUE}.")
  private int speed;

  @Option(
      names = "--hours",
      paramLabel = "N",
      defaultValue = "24",
      description = "That are played. Default: ${DEFAULT-VALUE}.")
  private int hours;

  @Option(
      names = "--from-hour",
      paramLabel = "H",
      defaultValue = "0",
      description = "The first of them, 0 to 23. Default: ${DEFAULT-VALUE}.")
  private int fromHour;

  @Option(
      names = "--peak-rate",
      paramLabel = "N",
      defaultValue = "1200",
      description = "Calls a second when most is asked. Default: ${DEFAULT-VALUE}.")
  private int rate;

  @Option(
      names = "--peak",
      paramLabel = "PART",
      defaultValue = "0.7",
      description =
          "Of its line, what each node would fill then if load were even. Default: ${DEFAULT-VALUE}.")
  private double peak;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "90",
      description = "Before the day begins, so that all is compiled. Default: ${DEFAULT-VALUE}.")
  private int warmUp;

  @Option(names = "--svg", paramLabel = "FILE", description = "Write a plot to this file as well.")
  private @Nullable Path svg;

  @Mixin private LoadOptions load = new LoadOptions();
  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private ReportOption report = new ReportOption();

  @Override
  public Integer call() throws Exception {
    check();
    int seconds = Math.min(hours, DAY_HOURS - fromHour) * 3_600 / speed;
    long line = Math.round(rate * DayCaller.BYTES_OF_A_CALL / cluster.nodes() / peak);
    DayRun.Pace pace = new DayRun.Pace(speed, rate, line, warmUp, seconds);
    List<PolicyDay> days =
        new DayRun(cluster, played(), pace, report.progress(spec)).play(policies);
    DayReport result = new DayReport(String.valueOf(file.getFileName()), speed, line, days);
    if (svg != null) {
      Files.writeString(svg, SvgChart.of(DayPicture.of(result)));
    }
    return report.print(spec, result);
  }

  private void check() throws CommandFailedException {
    require(speed >= 1 && speed <= 3_600, "--speed is 1 to 3600");
    require(fromHour >= 0 && fromHour < DAY_HOURS, "--from-hour is 0 to 23");
    require(hours > 0 && rate > 0 && peak > 0, "--hours, --peak-rate and --peak are above 0");
    require(
        policies.size() == 1 || cluster.directory().isEmpty(),
        "--directory has room for one cluster: name one --policy");
    Optional<String> obstacle = IsolatedNetwork.obstacleToNarrowing();
    if (obstacle.isPresent()) {
      throw new CommandFailedException("lines cannot be made narrow here: " + obstacle.get());
    }
  }

  private void require(boolean holds, String what) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), what);
    }
  }

  private static Load fromMidnight(Load recorded) {
    long dayMillis = 1_000L * PlayedLoad.DAY_SECONDS;
    long early = Math.floorMod(-recorded.startMillis(), dayMillis) / recorded.stepMillis();
    return recorded.latest(recorded.samples().length - (int) early);
  }

  private PlayedLoad played() throws IOException, CommandFailedException {
    Curve service = Curve.of(fromMidnight(load.read(file).getFirst()));
    if (service.seconds() < 2 * PlayedLoad.DAY_SECONDS) {
      throw new CommandFailedException(
          file + " has less than two days: one is there to learn from");
    }
    return new PlayedLoad(service, load.segments(), 3_600 * fromHour);
  }
}
