package io.starling.node.cli.series;

import com.fasterxml.jackson.jr.ob.JSON;
import io.starling.forecast.ForecastSettings;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.series.Backtest.Score;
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
      "%nGoes through the second half of the load. At many moments every model learns from what was"
          + " known then, foresees what comes, and is compared with what came.",
      "%nThe table: the error so many steps ahead, in percent of the load (the sum of what was missed"
          + " by the sum of what came; the mean over the series, if there are several). covered: how"
          + " often the load was within the interval of 95 %%."
    },
    footer = {
      "%nExamples:",
      "    starling backtest requests.csv",
      "    starling backtest requests-per-second.txt.gz --step 1s --every 1h --zero-is-gap",
      "    starling backtest page-counts.csv --column requests --key page --segments 64",
      "%nExit codes: 0 scored, 1 the load could not be read or is too short, 2 wrong command line."
    })
public final class BacktestCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FILE", description = "CSV, also as .gz; or a folder of such files.")
  private Path path = Path.of(".");

  @Option(
      names = "--horizon",
      paramLabel = "STEPS",
      split = ",",
      defaultValue = "1,6,24",
      description = "How many steps ahead. Default: ${DEFAULT-VALUE}.")
  private List<Integer> horizons = List.of();

  @Option(
      names = "--moments",
      paramLabel = "N",
      defaultValue = "1000",
      description = "At how many moments of each series, at most. Default: ${DEFAULT-VALUE}.")
  private int moments;

  @Mixin private LoadOptions options = new LoadOptions();

  @Option(names = "--json", description = "Print JSON, for a script.")
  private boolean json;

  @Override
  public Integer call() throws IOException, CommandFailedException {
    if (horizons.stream().anyMatch(horizon -> horizon < 1 || horizon > 10_000) || moments < 1) {
      throw new ParameterException(
          spec.commandLine(), "--horizon is 1 to 10000 steps, --moments 1 or more");
    }
    int longest = Collections.max(horizons);
    List<Load> loads = new ArrayList<>();
    for (Path file : files()) {
      loads.addAll(options.read(file));
    }
    if (loads.isEmpty()) {
      throw new CommandFailedException(path + " holds no file that ends in .csv or .csv.gz");
    }
    loads.removeIf(load -> load.samples().length < 2 * longest + 2);
    if (loads.isEmpty()) {
      throw new CommandFailedException(
          "%s: too short to score %d steps ahead: that takes %d samples"
              .formatted(path, longest, 2 * longest + 2));
    }
    List<Score> scores = new Backtest(horizons, moments, ForecastSettings.upTo(longest)).of(loads);
    PrintWriter out = spec.commandLine().getOut();
    out.print(json ? JSON.std.asString(scores) + "\n" : table(scores));
    out.flush();
    return 0;
  }

  private List<Path> files() throws IOException {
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
