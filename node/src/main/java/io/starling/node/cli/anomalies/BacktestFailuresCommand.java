package io.starling.node.cli.anomalies;

import com.fasterxml.jackson.jr.ob.JSON;
import io.starling.forecast.risk.FailureModel;
import io.starling.node.cli.TableOptions;
import io.starling.node.cli.anomalies.NodeDays.NodeDay;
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

/** {@code starling backtest-failures}. */
@Command(
    name = "backtest-failures",
    header = "Compare the predicted failures of nodes with those that came.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nPlays recorded failures to the model of a node's risk, one cluster after the other, from"
          + " a model that has learned nothing: every day it says how likely each node is to fail"
          + " within the day, then it learns what came of it. These records tell nothing of a node"
          + " but its failures, so no other sign takes part.",
      "%nFILE is LA-UR-05-7318-failure-data-1996-2005.csv of Los Alamos National Laboratory, and"
          + " may be compressed (.gz). What the model believes at first was learned on every other"
          + " cluster, the tuning half: only the others are counted."
    },
    footer = "%nExit codes: 0 done, 1 the file cannot be read, 2 wrong command line.")
public final class BacktestFailuresCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FILE", description = "The failures.")
  private Path file = Path.of("");

  @Mixin private TableOptions input = new TableOptions();

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean json;

  @Override
  public Integer call() throws IOException {
    List<NodeDay> days =
        Halves.of(ClusterFailures.read(file, input.hints())).heldOut().stream()
            .flatMap(cluster -> new NodeDays(cluster, FailureModel.UNTAUGHT).play().stream())
            .toList();
    Calibration calibration = Calibration.of(days);
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        json
            ? JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT).asString(calibration)
            : calibration.text());
    out.flush();
    return 0;
  }
}
