package io.starling.chaos.evaluation.policies;

import com.fasterxml.jackson.jr.ob.JSON;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.node.chart.SvgChart;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.series.Load;
import io.starling.node.cli.series.LoadOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code starling simulate-policy}. */
@Command(
    name = "simulate-policy",
    header = "Play a recorded load to ways of deciding what moves.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100,
    defaultValueProvider = SimulatePolicyCommand.Defaults.class,
    description = {
      "%nPlays the last days of a load to a simulated cluster of equal nodes, once for each policy;"
          + " the days before, up to four weeks, are there to learn from. Nodes run the rule and"
          + " the forecasts that real nodes run, over what they have heard of each other.",
      "%nPolicies:",
      "  static      nothing moves",
      "  reactive    goes by what is measured",
      "  predictive  goes by its forecasts as well",
      "  oracle      goes by what will truly come as well",
      "%nA load with keys (--key) gives each segment its own. Any other is spread over the segments"
          + " by popularity."
    },
    footer = {
      "%nThe table: a violation-second is a second in which one node is asked for more than 80 %%"
          + " of what it can do. busiest: the highest use of any node. roles passed, copies moved."
          + " node-hours: what it would take if there were as many nodes as /api/scale asks for.",
      "%nExamples:",
      "    starling simulate-policy --generate jobs",
      "    starling simulate-policy --trace page-counts.csv --column requests --key page",
      "    starling simulate-policy --trace requests.csv --zones 2 --days 3 --svg policies.svg",
      "%nExit codes: 0 the goals were reached, 1 some were missed or the load could not be read, 2"
          + " wrong command line."
    })
public final class SimulatePolicyCommand implements Callable<Integer> {
  /** Of a node without clients, as measured: 80,000 entries of 200 bytes. */
  private static final double SHIPPED_BYTES_PER_SECOND = 16e6;

  @Spec private CommandSpec spec = CommandSpec.create();

  @ArgGroup(multiplicity = "1")
  private Source source = new Source();

  /** Where the load comes from. */
  static final class Source {
    @Option(names = "--trace", paramLabel = "FILE", description = "CSV, also as .gz.")
    private @Nullable Path trace;

    @Option(
        names = "--generate",
        paramLabel = "NAME",
        description = "${COMPLETION-CANDIDATES}: two weeks to learn from, and a day.")
    private @Nullable GeneratedLoad generated;
  }

  @Option(
      names = "--policy",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "static,reactive,predictive,oracle",
      description = "Default: ${DEFAULT-VALUE}.")
  private List<DecisionKind> kinds = List.of();

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "20",
      description = "Nodes, 3 to 200. Default: ${DEFAULT-VALUE}.")
  private int nodes;

  @Mixin private LoadOptions options = new LoadOptions();

  @Option(
      names = "--zones",
      paramLabel = "K",
      defaultValue = "3",
      description =
          "Parts of the world that a load without keys comes from: one has it hours after the"
              + " other. Default: ${DEFAULT-VALUE}.")
  private int zones;

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "1",
      description = "Days that are played, 1 to 14. Default: ${DEFAULT-VALUE}.")
  private int days;

  @Option(
      names = "--from-day",
      paramLabel = "D",
      description = "The first of them, from 1. Default: so that they end with the load.")
  private int fromDay;

  @Option(
      names = "--peak",
      paramLabel = "PERCENT",
      defaultValue = "70",
      description =
          "How busy all nodes are at the peak if load is even, 10 to 100. Default:"
              + " ${DEFAULT-VALUE}.")
  private int peak;

  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      defaultValue = "balanced",
      description = "conservative, balanced or aggressive. Default: ${DEFAULT-VALUE}.")
  private Strategy strategy = Strategy.BALANCED;

  @Option(
      names = "--seed",
      paramLabel = "S",
      defaultValue = "1",
      description = "Draws the cluster and its luck. Default: ${DEFAULT-VALUE}.")
  private long seed;

  @Option(
      names = "--seeds",
      paramLabel = "COUNT",
      defaultValue = "1",
      description =
          "So many seeds, from that one on, 1 to 100: prints a line for each, and the medians."
              + " Default: ${DEFAULT-VALUE}.")
  private int seeds;

  @Option(names = "--svg", paramLabel = "FILE", description = "Write a plot to this file as well.")
  private @Nullable Path svg;

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean json;

  @Override
  public Integer call() throws IOException, CommandFailedException {
    requireRange("--nodes", nodes, 3, 200);
    requireRange("--segments", options.segments(), 16, 4096);
    requireRange("--zones", zones, 1, 24);
    requireRange("--days", days, 1, 14);
    requireRange("--peak", peak, 10, 100);
    requireRange("--seeds", seeds, 1, 100);
    LongFunction<Loads> loads = loads();
    int known = loads.apply(seed).seconds() / PolicyTrial.DAY_SECONDS;
    int firstDay = fromDay > 0 ? fromDay - 1 : known - days;
    if (firstDay < 1 || firstDay + days > known) {
      throw new CommandFailedException(
          "%d days of load are known: the first one is there to learn from, and then %d are played"
              .formatted(known, days));
    }
    List<PolicyReport> reports =
        LongStream.range(seed, seed + seeds)
            .parallel()
            .mapToObj(each -> play(loads.apply(each), firstDay, each))
            .toList();
    PolicyReport first = reports.getFirst();
    if (svg != null) {
      Files.writeString(svg, SvgChart.of(PolicyPicture.of(first)));
    }
    if (seeds == 1) {
      return print(first.held(), first, PolicyText.of(first));
    }
    SeedsReport all = SeedsReport.of(reports);
    return print(all.held(), all, SeedsText.of(all));
  }

  private PolicyReport play(Loads loads, int firstDay, long each) {
    return new PolicyTrial(name(), loads, firstDay, days, nodes, peak / 100.0, each)
        .of(kinds, Policy.of(strategy).withBandwidth(SHIPPED_BYTES_PER_SECOND), isRhythmic());
  }

  private int print(boolean held, Object report, String text) throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    out.println(json ? JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT).asString(report) : text);
    out.flush();
    return held ? 0 : 1;
  }

  /** The load, by the seed that chance is drawn from. */
  private LongFunction<Loads> loads() throws IOException, CommandFailedException {
    GeneratedLoad generated = source.generated;
    if (generated != null) {
      return each -> generated.of(options.segments(), each);
    }
    List<Load> loads = options.read(trace());
    if (options.isKeyed()) {
      Loads recorded = RecordedLoads.of(loads);
      return each -> recorded;
    }
    List<Curve> curves = loads.stream().map(Curve::of).toList();
    return each ->
        new SpreadLoads(curves, options.segments(), zones, new LoadNoise(0.1, 1800, each));
  }

  private Path trace() {
    return source.trace == null ? Path.of(".") : source.trace;
  }

  private String name() {
    return source.generated != null
        ? source.generated.toString()
        : String.valueOf(trace().getFileName());
  }

  private boolean isRhythmic() {
    return source.generated == null || source.generated.isRhythmic();
  }

  private void requireRange(String name, int value, int least, int most) {
    if (value < least || value > most) {
      throw new ParameterException(
          spec.commandLine(), "%s is %d to %d, not %d".formatted(name, least, most, value));
    }
  }

  /** A cluster has more segments than a plot has lines. */
  static final class Defaults implements IDefaultValueProvider {
    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
      return argument instanceof OptionSpec option && option.longestName().equals("--segments")
          ? "256"
          : null;
    }
  }
}
