package io.starling.chaos.evaluation.anomalies;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.TableOptions;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling backtest-anomalies}. */
@Command(
    name = "backtest-anomalies",
    header = "Score anomaly detectors on labelled series.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nEach detector sees the samples once, in order, without labels. FOLDER is one of:",
      "  the Numenta Anomaly Benchmark, or a part of it (data/, labels/combined_windows.json):",
      "    NAB score, standard profile; 0 is no alarms, 100 is perfect",
      "  servers with several metrics (NAME_train.csv.gz, _test.csv.gz, _test_label.txt.gz):",
      "    area under the point-wise precision-recall curve, mean of all servers",
      "%nThe constants of Starling's detectors were chosen on the tuning half, every other file by"
          + " name. The held-out half is scored with the threshold that suits the tuning half best."
    },
    footer = {
      "%nExamples:",
      "    starling backtest-anomalies nab",
      "    starling backtest-anomalies servers --row-seconds 300",
      "%nExit codes: 0 done, 1 the folder cannot be read, 2 usage error."
    })
public final class BacktestAnomaliesCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FOLDER", description = "The series and their labels.")
  private Path folder = Path.of("");

  @Option(
      names = "--row-seconds",
      paramLabel = "N",
      defaultValue = "60",
      description = "Sample interval of server metrics, in seconds. Default: ${DEFAULT-VALUE}.")
  private int rowSeconds = 60;

  @Mixin private TableOptions input = new TableOptions();

  @Mixin private JsonOption json = new JsonOption("Print the result as JSON.");

  @Override
  public Integer call() throws IOException, CommandFailedException {
    if (NumentaFolder.isOne(folder)) {
      List<SeriesStanding> standings = SeriesStanding.of(NumentaFolder.read(folder, input.hints()));
      print(json.isSet() ? Json.pretty(standings) : SeriesStanding.text(standings));
      return 0;
    }
    List<ServerMetrics> servers = ServerMetrics.read(folder, input.hints());
    if (servers.isEmpty()) {
      throw new CommandFailedException(
          folder
              + " contains neither the Numenta Anomaly Benchmark nor server metrics; see --help");
    }
    List<ServersStanding> standings = ServersStanding.of(servers, rowSeconds);
    print(json.isSet() ? Json.pretty(standings) : ServersStanding.text(standings));
    return 0;
  }

  private void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(text);
    out.flush();
  }
}
