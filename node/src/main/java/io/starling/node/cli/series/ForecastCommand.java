package io.starling.node.cli.series;

import io.starling.forecast.Forecast;
import io.starling.forecast.ForecastSettings;
import io.starling.forecast.Forecaster;
import io.starling.forecast.Models;
import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.interval.ErrorPool;
import io.starling.forecast.model.Model;
import io.starling.node.admin.HistoryReport;
import io.starling.node.admin.HistoryReport.Event;
import io.starling.node.chart.SvgChart;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.forecast.HistoryOptions;
import io.starling.node.cli.prometheus.PrometheusOptions;
import io.starling.node.events.RateSchedule;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling forecast}. */
@Command(
    name = "forecast",
    header = "Forecast load from a file, Prometheus or a segment's history.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100,
    description = {
      "%nPrints the expected load and a prediction interval for each step, using the"
          + " models that nodes apply to their segments. Seasonal periods, such as a day or a"
          + " week, are detected automatically.",
      "%nFILE is CSV, optionally gzipped, with one sample per row, usually with a"
          + " timestamp. If the header is V1,V2,..., each row is a series and starts with its"
          + " name. Prometheus and CloudWatch JSON work too: see docs/reference/input-files.md.",
      "%n--segment uses a segment's history and events from a running cluster: hourly, or"
          + " finer with --every 1m or 1s. The segment's primary also trains a neural network;"
          + " the last line shows its weight in that node's own forecasts."
    },
    footer = {
      "%nExamples:",
      "    starling forecast requests.csv --horizon 24",
      "    starling forecast requests.csv --every 1h --horizon 48 --plot next.svg",
      "    starling forecast series.csv.gz --horizon 48 --csv > forecasts.csv",
      "    starling forecast --segment 17 --every 1m --horizon 60",
      "    starling forecast --prometheus http://localhost:9090 --query 'sum(rate(requests_total[1h]))'",
      "%nWith --csv a file of several series gives three rows for each: NAME:mean, NAME:lo, NAME:hi.",
      "Exit codes: 0 success, 1 the load could not be read, 2 usage error."
    })
public final class ForecastCommand implements Callable<Integer> {
  private static final int STEPS_MAX = 10_000;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(arity = "0..1", paramLabel = "FILE", description = "Load history.")
  private @Nullable Path file;

  @Mixin private HistoryOptions live = new HistoryOptions();

  @Mixin private PrometheusOptions prometheus = new PrometheusOptions();

  @Option(
      names = "--horizon",
      paramLabel = "STEPS",
      defaultValue = "24",
      description = "Number of steps to forecast. Default: ${DEFAULT-VALUE}.")
  private int horizon;

  @Option(
      names = "--level",
      paramLabel = "SHARE",
      defaultValue = "0.95",
      description = "Coverage probability of the prediction interval. Default: ${DEFAULT-VALUE}.")
  private double level;

  @Option(
      names = "--period",
      paramLabel = "STEPS",
      split = ",",
      description = "Seasonal periods in steps, shortest first: 24,168. Default: detected.")
  private List<Integer> periods = List.of();

  @Option(
      names = "--model",
      paramLabel = "NAME",
      description = "Use one model instead of the ensemble; `starling backtest` lists them.")
  private @Nullable String model;

  @Mixin private LoadOptions options = new LoadOptions();

  @ArgGroup private Form form = new Form();

  @Option(
      names = "--plot",
      paramLabel = "FILE",
      description = "Write a plot of the first series to this SVG file too.")
  private @Nullable Path plot;

  /** What the primary of a live segment says of its own network. */
  private String network = "";

  /** What was announced for a live segment. */
  private List<KnownEvent> events = List.of();

  private RateSchedule rates = RateSchedule.NONE;

  @Option(names = "--cost", description = "Also measure CPU time and print it to standard error.")
  private boolean cost;

  /** One of these at most. */
  static final class Form {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--csv", description = "Print CSV.")
    private boolean csv;
  }

  @Override
  public Integer call() throws IOException, CommandFailedException {
    ForecastSettings settings = settings();
    List<Load> loads = loads();
    ErrorPool pool = new ErrorPool();
    List<SeriesForecast> all = new ArrayList<>();
    for (Load load : loads) {
      Forecaster forecaster =
          new Forecaster(load.without(rates).until(load.samples().length), settings, pool);
      forecaster.expect(events);
      forecaster.refit();
      Forecast forecast =
          forecaster
              .forecast(horizon, level)
              .plus(step ->
                  rates.meanCommands(
                      load.stepStartMillis(load.samples().length + step - 1), load.stepMillis()));
      all.add(new SeriesForecast(load, forecast));
    }
    if (plot != null) {
      Files.writeString(plot, SvgChart.of(all.getFirst().picture()));
    }
    if (cost) {
      printCost(Cost.of(loads, settings, level));
    }
    PrintWriter out = spec.commandLine().getOut();
    out.print(
        form.json
            ? Json.write(all.stream().map(SeriesForecast::report).toList()) + "\n"
            : form.csv || all.size() > 1
                ? SeriesForecast.csv(all)
                : all.getFirst().table() + network);
    out.flush();
    return 0;
  }

  private List<Load> loads() throws IOException, CommandFailedException {
    Path recorded = file;
    if (prometheus.isSource(recorded)) {
      if (live.isSegment()) {
        throw wrong("--segment cannot be combined with --prometheus");
      }
      return options.read(prometheus);
    }
    if ((recorded == null) != live.isSegment()) {
      throw wrong(
          "name either a FILE or, with --segment, a segment of a running cluster, or use --prometheus");
    }
    if (recorded != null) {
      return options.read(recorded);
    }
    Resolution step;
    try {
      step = LiveLoad.resolution(options.every);
    } catch (IllegalArgumentException e) {
      throw wrong("--every: " + e.getMessage());
    }
    HistoryReport told = live.ask(step);
    network = told.network().isEmpty() ? "" : LiveLoad.network(told);
    events = told.events().stream().map(Event::known).toList();
    rates = new RateSchedule(told.rates());
    Load load = LiveLoad.of(told);
    if (load.samples().length == 0) {
      throw new CommandFailedException("this segment has no load history yet: retry later");
    }
    return List.of(load);
  }

  private void printCost(Cost measured) {
    PrintWriter err = spec.commandLine().getErr();
    err.printf(
        Locale.ROOT,
        "CPU time: %.2f ms to fit and forecast a series, %.2f us to add a sample%n",
        measured.forecastMillis(),
        measured.sampleMicros());
    err.flush();
  }

  private ForecastSettings settings() {
    if (horizon < 1 || horizon > STEPS_MAX) {
      throw wrong("--horizon: %d is out of range: give 1 to %d".formatted(horizon, STEPS_MAX));
    }
    if (!(level > 0 && level < 1)) {
      throw wrong("--level: " + level + " is out of range: give a probability above 0 and below 1");
    }
    try {
      ForecastSettings settings = ForecastSettings.upTo(horizon).withSeasons(periods);
      return model == null ? settings : settings.with(named(model));
    } catch (IllegalArgumentException e) {
      throw wrong("--period: " + e.getMessage());
    }
  }

  private Model named(String name) {
    return Models.all().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            wrong(
                "--model: unknown model '%s'. Available: %s"
                    .formatted(
                        name,
                        Models.all().stream().map(Model::name).collect(Collectors.joining(", ")))));
  }

  private ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
