package io.starling.node.cli.anomalies;

import io.starling.forecast.risk.FailureModel;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.TableOptions;
import io.starling.node.cli.anomalies.NodeDays.NodeDay;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling backtest-failures}. */
@Command(
    name = "backtest-failures",
    header = "Compare predicted node failures with recorded ones.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nReplays recorded failures through the node risk model, starting afresh for each"
          + " cluster. Each day the model predicts every node's probability of failing that"
          + " day, then learns the outcome. The records contain only failures, so no other"
          + " health signal is used.",
      "%nFILE is LA-UR-05-7318-failure-data-1996-2005.csv from Los Alamos National"
          + " Laboratory, optionally gzipped. The model's prior was fitted on every second"
          + " cluster; only the remaining clusters are scored."
    },
    footer = "%nExit codes: 0 done, 1 the file cannot be read, 2 usage error.")
public final class BacktestFailuresCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FILE", description = "Failure records.")
  private Path file = Path.of("");

  @Mixin private TableOptions input = new TableOptions();

  @Mixin private JsonOption json = new JsonOption("Print the result as JSON.");

  @Override
  public Integer call() throws IOException {
    List<NodeDay> days =
        Halves.of(ClusterFailures.read(file, input.hints())).heldOut().stream()
            .flatMap(cluster -> new NodeDays(cluster, FailureModel.UNTAUGHT).play().stream())
            .toList();
    Calibration calibration = Calibration.of(days);
    PrintWriter out = spec.commandLine().getOut();
    out.println(json.isSet() ? Json.pretty(calibration) : calibration.text());
    out.flush();
    return 0;
  }
}
