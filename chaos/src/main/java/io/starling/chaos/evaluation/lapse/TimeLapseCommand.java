package io.starling.chaos.evaluation.lapse;

import io.starling.chaos.evaluation.lapse.DayReport.PolicyDay;
import io.starling.chaos.evaluation.policies.Curve;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ScenarioCommand;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling time-lapse}. */
@Command(
    name = "time-lapse",
    header = "Compare balancing policies by replaying a recorded day on real clusters.",
    usageHelpWidth = 100,
    description = {
      "%nRuns one local cluster per policy, all at once, and limits each node's bandwidth"
          + " to its clients (requires root and tc). Imports the earlier days of the trace as"
          + " load history, then replays the last day at high speed. Most load goes to a few"
          + " adjacent segments; this hot spot follows the same path every day. Each node"
          + " starts as primary for one range of segments.",
      "%nPolicies: static (no moves), reactive (uses measured load), predictive (also"
          + " uses forecasts).",
      "%nThe balancer's delays do not scale with the replay speed, so nodes run with"
          + " --strategy aggressive."
    },
    defaultValueProvider = TimeLapseCommand.Defaults.class,
    footer = {
      "%nColumns: violation-s counts the seconds in which a node used more than 80 %% of"
          + " its bandwidth. early counts moves of cold segments that were hot an hour later. A"
          + " second table shows how early each cluster was balanced for the daily peak.",
      "%nExamples:",
      "    starling time-lapse requests-per-minute.csv.gz --step 1m --svg day.svg",
      "    starling time-lapse requests.csv --policy reactive,predictive --hours 8",
      "%nExit codes: 0 predictive had no more violation-seconds than reactive, 1 it had"
          + " more, 2 invalid command line."
    })
public final class TimeLapseCommand extends ScenarioCommand {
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

  @Parameters(paramLabel = "FILE", description = "Load trace of two or more days: CSV or .gz.")
  private Path file = Path.of("");

  @Option(
      names = "--policy",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "static,reactive,predictive",
      description = "Policies to compare. Default: ${DEFAULT-VALUE}.")
  private List<DayPolicy> policies = List.of();

  @Option(
      names = "--speed",
      paramLabel = "TIMES",
      defaultValue = "60",
      description = "Replay speed factor. Default: ${DEFAULT-VALUE}.")
  private int speed;

  @Option(
      names = "--hours",
      paramLabel = "N",
      defaultValue = "24",
      description = "Hours to replay. Default: ${DEFAULT-VALUE}.")
  private int hours;

  @Option(
      names = "--from-hour",
      paramLabel = "H",
      defaultValue = "0",
      description = "First hour to replay, 0 to 23. Default: ${DEFAULT-VALUE}.")
  private int fromHour;

  @Option(
      names = "--peak-rate",
      paramLabel = "N",
      defaultValue = "1200",
      description = "Requests per second at the daily peak. Default: ${DEFAULT-VALUE}.")
  private int rate;

  @Option(
      names = "--peak",
      paramLabel = "PART",
      defaultValue = "0.7",
      description =
          "Share of bandwidth used at the peak under even load. Default: ${DEFAULT-VALUE}.")
  private double peak;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "90",
      description = "JVM warm-up before the replay. Default: ${DEFAULT-VALUE}.")
  private int warmUp;

  @Option(names = "--svg", paramLabel = "FILE", description = "Write a chart to this file.")
  private @Nullable Path svg;

  @Mixin private LoadOptions load = new LoadOptions();
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws Exception {
    check();
    int seconds = Math.min(hours, DAY_HOURS - fromHour) * 3_600 / speed;
    long line = Math.round(rate * DayLoad.BYTES_PER_REQUEST / cluster.nodes() / peak);
    DayRun.Pace pace = new DayRun.Pace(speed, rate, line, warmUp, seconds);
    List<PolicyDay> days = new DayRun(cluster, played(), pace, progress()).play(policies);
    DayReport result = new DayReport(String.valueOf(file.getFileName()), speed, line, days);
    if (svg != null) {
      Files.writeString(svg, SvgChart.of(DayPicture.of(result)));
    }
    return print(result);
  }

  private void check() throws CommandFailedException {
    require(speed >= 1 && speed <= 3_600, "--speed must be from 1 to 3600");
    require(fromHour >= 0 && fromHour < DAY_HOURS, "--from-hour must be from 0 to 23");
    require(hours > 0 && rate > 0 && peak > 0, "--hours, --peak-rate and --peak must be above 0");
    require(
        policies.size() == 1 || cluster.directory().isEmpty(),
        "--directory requires a single --policy");
    Optional<String> obstacle = IsolatedNetwork.obstacleToNarrowing();
    if (obstacle.isPresent()) {
      throw new CommandFailedException("cannot limit bandwidth on this machine: " + obstacle.get());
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
          file + " must cover at least two days: one as history and one to replay");
    }
    return new PlayedLoad(service, load.segments(), 3_600 * fromHour);
  }
}
