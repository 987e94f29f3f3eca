package io.starling.node.cli.operate;

import io.starling.node.admin.ScaleReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.JsonOption;
import io.starling.node.cli.Terminal;
import io.starling.node.json.Json;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code starling status}: the cluster as one node sees it. */
@Command(
    name = "status",
    header = "Show the nodes and segments of a cluster.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nShows the cluster as one node sees it. Moves in progress are listed with their"
          + " phase, progress and remaining time; other nodes are queried for details as"
          + " needed. Finished copy moves are counted since each node started. A move on probation"
          + " is finished but can still be rolled back."
    },
    footer = {
      "%nExamples:",
      "    starling status",
      "    starling status --admin 10.0.0.2:9379 --segments",
      "    starling status --watch",
      "    starling status --json | jq .totals",
      "%nExit codes: 0 answered, 1 no answer, 2 usage error."
    })
public final class StatusCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Option(names = "--segments", description = "Show each segment as well.")
  private boolean segments;

  @Mixin private JsonOption json = new JsonOption();

  @Option(
      names = "--watch",
      paramLabel = "SECONDS",
      arity = "0..1",
      fallbackValue = "2",
      description = "Refresh every 2 seconds, or at the given interval, until Ctrl-C.")
  private @Nullable Integer watchSeconds;

  @Override
  public Integer call() throws CommandFailedException, InterruptedException {
    Integer seconds = watchSeconds;
    if (seconds == null) {
      print(text(ask()));
      return 0;
    }
    if (seconds < 1) {
      throw new ParameterException(
          spec.commandLine(), "--watch must be at least 1 second, not " + seconds);
    }
    watch(seconds);
    return 0;
  }

  private void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(text);
    out.flush();
  }

  private String text(StatusReport report) {
    return json.isSet()
        ? Json.pretty(report) + "\n"
        : StatusText.of(report, Terminal.columns())
            + ScaleReport.fetch(admin.client()).map(ScaleText::of).orElse("");
  }

  /** Until the process is ended, or nobody reads what it prints any more. */
  private void watch(int seconds) throws InterruptedException {
    while (!spec.commandLine().getOut().checkError()) {
      String clear = json.isSet() ? "" : Terminal.clear();
      try {
        print(clear + text(ask()));
      } catch (CommandFailedException unanswered) {
        print(clear + unanswered.getMessage() + "\n");
      }
      TimeUnit.SECONDS.sleep(seconds);
    }
  }

  private StatusReport ask() throws CommandFailedException {
    return WholeStatus.of(
        OneCluster.seenFrom(admin.client()).status(segments),
        WholeStatus.atAdminPort(admin.client(), segments));
  }
}
