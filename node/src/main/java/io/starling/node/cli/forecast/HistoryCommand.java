package io.starling.node.cli.forecast;

import io.starling.forecast.history.Resolution;
import io.starling.node.admin.HistoryReport;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling history}: what the load of a node or a segment was. */
@Command(
    name = "history",
    header = "Show or import the load history of a node or segment.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    subcommands = HistoryImportCommand.class,
    description = {
      "%nWithout --segment, shows the load of the queried node. Each value is the mean of"
          + " one step. Seconds are kept for five minutes, minutes for two days, hours for"
          + " eight weeks."
    },
    footer = {
      "%nExamples:",
      "    starling history",
      "    starling history --segment 17 --step hour --csv > segment-17.csv",
      "    starling history import requests.csv.gz",
      "%nExit codes: 0 shown, 1 no node answers, 2 usage error."
    })
public final class HistoryCommand implements Callable<Integer> {
  private static final int COURSE_WIDTH = 60;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private HistoryOptions options = new HistoryOptions();

  @Option(
      names = "--step",
      paramLabel = "STEP",
      defaultValue = "minute",
      description = "One of second, minute, hour. Default: ${DEFAULT-VALUE}.")
  private Resolution step = Resolution.MINUTE;

  @Mixin private JsonOption json = new JsonOption();

  @Option(names = "--csv", description = "Print CSV with one row per step.")
  private boolean csv;

  @Override
  public Integer call() throws CommandFailedException {
    HistoryReport report = options.ask(step);
    PrintWriter out = spec.commandLine().getOut();
    out.print(
        json.isSet()
            ? report.toJson() + "\n"
            : csv ? HistoryText.csv(report) : HistoryText.of(report, COURSE_WIDTH));
    out.flush();
    return 0;
  }
}
