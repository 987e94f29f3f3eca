package io.starling.node.cli.series;

import io.starling.forecast.ForecastSettings;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.prometheus.PrometheusOptions;
import io.starling.node.cli.series.Backtest.Score;
import io.starling.node.json.Json;
import io.starling.node.text.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling backtest}. */
@Command(
    name = "backtest",
    header = "Score every forecasting model on a recorded load.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100,
    description = {
      "%nRuns a rolling-origin backtest over the second half of the series. At each"
          + " origin, every model is fitted to the earlier data and its forecast is compared"
          + " with the actual load.",
      "%nThe table shows the weighted absolute percentage error at each horizon, averaged"
          + " over all series, and how often the 95 %% prediction interval covered the actual"
          + " load."
    },
    footer = {
      "%nExamples:",
      "    starling backtest requests.csv",
      "    starling backtest requests-per-second.txt.gz --step 1s --every 1h --zero-is-gap",
      "    starling backtest page-counts.csv --column requests --key page --segments 64",
      "    starling backtest --prometheus http://localhost:9090 --query 'sum(rate(requests_total[1h]))'",
      "%nExit codes: 0 scored, 1 the load could not be read or is too short, 2 usage error."
    })
public final class BacktestCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "CSV file, optionally gzipped, or a directory of such files.")
  private @Nullable Path path;

  @Mixin private PrometheusOptions prometheus = new PrometheusOptions();

  @Option(
      names = "--horizon",
      paramLabel = "STEPS",
      split = ",",
      defaultValue = "1,6,24",
      description = "Forecast horizons, in steps. Default: ${DEFAULT-VALUE}.")
  private List<Integer> horizons = List.of();

  @Option(
      names = {"--origins", "--moments"},
      paramLabel = "N",
      defaultValue = "1000",
      description = "Maximum number of forecast origins per series. Default: ${DEFAULT-VALUE}.")
  private int moments;

  @Mixin private LoadOptions options = new LoadOptions();

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException, CommandFailedException {
    if (horizons.stream().anyMatch(horizon -> horizon < 1 || horizon > 10_000) || moments < 1) {
      throw new ParameterException(
          spec.commandLine(), "--horizon must be 1 to 10000 steps, and --origins at least 1");
    }
    int longest = Collections.max(horizons);
    List<Load> loads =
        prometheus.isSource(path) ? options.read(prometheus) : read(prometheus.requireFile(path));
    loads.removeIf(load -> load.samples().length < 2 * longest + 2);
    if (loads.isEmpty()) {
      throw new CommandFailedException(
          "%s: too short to score %d steps ahead: that takes %d samples"
              .formatted(path == null ? "the query result" : path, longest, 2 * longest + 2));
    }
    List<Score> scores = new Backtest(horizons, moments, ForecastSettings.upTo(longest)).of(loads);
    PrintWriter out = spec.commandLine().getOut();
    out.print(json.isSet() ? Json.write(scores) + "\n" : table(scores));
    out.flush();
    return 0;
  }

  private List<Load> read(Path source) throws IOException, CommandFailedException {
    List<Load> loads = new ArrayList<>();
    for (Path file : files(source)) {
      loads.addAll(options.read(file));
    }
    if (loads.isEmpty()) {
      throw new CommandFailedException(source + " contains no .csv or .csv.gz file");
    }
    return loads;
  }

  private static List<Path> files(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    try (Stream<Path> below = Files.list(path)) {
      return below
          .filter(file -> file.toString().matches("(?i).*\\.csv(\\.gz)?"))
          .sorted()
          .toList();
    }
  }

  private String table(List<Score> scores) {
    List<String> headings = new ArrayList<>(List.of("<model"));
    horizons.forEach(horizon -> headings.add(">+" + horizon));
    headings.add(">covered");
    TextTable table = new TextTable(headings.toArray(String[]::new));
    for (Score score : scores) {
      List<String> cells = new ArrayList<>(List.of(score.model()));
      score.errors().forEach(error -> cells.add(percent(error)));
      cells.add(percent(score.covered()));
      table.row(cells.toArray(String[]::new));
    }
    return table.toString();
  }

  private static String percent(double value) {
    return String.format(Locale.ROOT, "%.1f %%", value);
  }
}
