package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.arena.QuotaCluster;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.Span;
import io.starling.node.cli.TableOptions;
import io.starling.node.cli.series.Load;
import io.starling.node.cli.series.LoadOptions;
import io.starling.node.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling chaos replay}. */
@Command(
    name = "replay",
    header = "Replay the busiest hours of a trace, with and without autoscaling.",
    description = {
      "%nRuns one cluster per policy, in turn, for about six minutes each. Every node has a"
          + " cgroup CPU quota (requires root) and default settings, except for times. The replay"
          + " runs from 150 minutes before the highest sample until 15 minutes after it.",
      "%nPolicies: static (three nodes), reactive (`starling autoscale` may add a fourth; no history),"
          + " predictive (the same, with the earlier days imported as history).",
      "%nExits with 0 only if no write was lost, the static cluster failed requests, and the"
          + " predictive one filled a node before the peak."
    })
public final class ReplayCommand extends ScenarioCommand {
  private static final int DRY_RUN_PEAK_RATE = 28_000;

  @Parameters(paramLabel = "FILE", description = "Total load over more than a day: CSV or .gz.")
  private Path file = Path.of("");

  @Option(
      names = "--policy",
      paramLabel = "NAME",
      split = ",",
      description = "Any of ${COMPLETION-CANDIDATES}. Default: all.")
  private List<ReplayPolicy> policies = List.of(ReplayPolicy.values());

  @Option(
      names = "--speed",
      paramLabel = "TIMES",
      description = "Replay speed, 1 to 3600. Default: ${DEFAULT-VALUE}.")
  private int speed = 36;

  @Option(
      names = "--peak-rate",
      paramLabel = "N",
      description =
          "Requests per second at the peak. Default: 1.2 times what three nodes are measured to"
              + " serve, or 28000 with --dry-run.")
  private @Nullable Integer peakRate;

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "Keys to preload. Default: ${DEFAULT-VALUE}.")
  private int keys = 500_000;

  @Option(
      names = "--cores",
      paramLabel = "N",
      description = "CPU quota of four nodes together, 0.5 to 4. Default: ${DEFAULT-VALUE}.")
  private double cores = 1.5;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description = "Unmeasured replay of the preceding load. Default: ${DEFAULT-VALUE}.")
  private int warmUpSeconds = 45;

  @Option(
      names = "--resume",
      paramLabel = "REPORT",
      description =
          "Add to the --json output of an earlier run with the same trace and options: use its peak"
              + " rate, and run only the policies that it lacks.")
  private @Nullable Path resumed;

  @Option(names = "--keep", description = "Keep data and logs even if the run passes.")
  private boolean keep;

  @Option(
      names = "--dry-run",
      description = "Print the request rate of each second as CSV, and start nothing.")
  private boolean dryRun;

  @Option(
      names = "--column",
      paramLabel = "NAME",
      description = "Name or number of the column with the load. Default: the first with values.")
  private @Nullable String column;

  @Option(
      names = "--step",
      paramLabel = "SPAN",
      defaultValue = "1m",
      converter = Span.class,
      description = "Sample interval of a file without times. Default: ${DEFAULT-VALUE}.")
  private Duration step = Duration.ZERO;

  @Mixin private TableOptions format = new TableOptions();

  @Override
  public Integer call() throws IOException, InterruptedException, CommandFailedException {
    require(speed >= 1 && speed <= 3_600, "--speed must be from 1 to 3600");
    require(
        peakRate == null || (peakRate >= 100 && peakRate <= 1_000_000),
        "--peak-rate must be from 100 to 1000000");
    require(keys >= 1 && keys <= 50_000_000, "--keys must be from 1 to 50000000");
    require(cores >= 0.5 && cores <= 4, "--cores must be from 0.5 to 4");
    require(warmUpSeconds >= 1 && warmUpSeconds <= 3_600, "--warm-up must be from 1 to 3600");
    require(!policies.isEmpty(), "--policy needs at least one name");
    Load load = readLoad();
    ReplayReport earlier = resumed == null ? null : readReport(resumed);
    Integer rate = earlier == null ? peakRate : Integer.valueOf(earlier.peakRate());
    ReplayTrace trace = trace(load, Objects.requireNonNullElse(rate, DRY_RUN_PEAK_RATE));
    if (dryRun) {
      List<Long> rates =
          IntStream.rangeClosed(0, trace.seconds())
              .mapToObj(second -> Math.round(trace.rate(second)))
              .toList();
      report.print(
          spec,
          rates,
          IntStream.range(0, rates.size())
              .mapToObj(second -> second + "," + rates.get(second))
              .collect(Collectors.joining("\n", "second,rate\n", "")));
      return 0;
    }
    List<ReplayPolicy> missing =
        policies.stream().distinct().filter(each -> earlier == null || !earlier.has(each)).toList();
    if (earlier != null && missing.isEmpty()) {
      return print(earlier);
    }
    QuotaCluster.requireQuotas();
    return print(
        inTemporaryDirectory(
            "starling-replay",
            keep,
            directory ->
                run(
                    load,
                    earlier == null ? begin(trace, directory) : earlier,
                    missing,
                    directory)));
  }

  private ReplaySettings settings() {
    return new ReplaySettings(speed, keys, cores, warmUpSeconds);
  }

  /** A report without policies. The times of a trace do not depend on its rate. */
  private ReplayReport begin(ReplayTrace trace, Path directory)
      throws IOException, InterruptedException {
    int rate =
        peakRate == null
            ? PeakRate.measure(
                Files.createDirectory(directory.resolve("capacity")), settings(), progress())
            : peakRate;
    return new ReplayReport(trace.seconds(), trace.peakSecond(), rate, settings(), List.of());
  }

  private ReplayReport run(
      Load load, ReplayReport begun, List<ReplayPolicy> missing, Path directory)
      throws IOException, InterruptedException {
    ReplayTrace trace = new ReplayTrace(load, speed, begun.peakRate());
    ReplayReport result = begun;
    for (ReplayPolicy policy : missing) {
      Path own = Files.createDirectory(directory.resolve(policy.toString()));
      result = result.with(new ReplayRun(trace, settings(), policy, progress()).run(own));
    }
    return result;
  }

  private ReplayReport readReport(Path json) throws IOException, CommandFailedException {
    byte[] text = Files.readAllBytes(json);
    ReplayReport earlier;
    try {
      earlier = Objects.requireNonNull(Json.read(ReplayReport.class, text));
    } catch (IOException | RuntimeException malformed) {
      throw new CommandFailedException(json + ": not the --json output of `chaos replay`");
    }
    require(
        settings().equals(earlier.settings()),
        "--resume needs the --speed, --keys, --cores and --warm-up of the earlier run");
    require(
        peakRate == null || peakRate == earlier.peakRate(),
        "--peak-rate differs from that of the earlier run, " + earlier.peakRate());
    return earlier;
  }

  private Load readLoad() throws IOException, CommandFailedException {
    List<Load> loads = LoadOptions.of(format, column, step, null).read(file);
    if (loads.size() != 1) {
      throw new CommandFailedException(
          file + ": expected one series of total load, found " + loads.size());
    }
    return loads.getFirst();
  }

  private ReplayTrace trace(Load load, int rate) throws CommandFailedException {
    try {
      return new ReplayTrace(load, speed, rate);
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(file + ": " + e.getMessage());
    }
  }
}
