package io.starling.chaos.scenario.filling;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.process.StarlingNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling fill}. */
@Command(
    name = "fill",
    header = "Check that copies leave a node before its memory is full.",
    description =
        "%nRuns two clusters that differ only in forecast-horizon. Six segments of one node grow, and move bandwidth is limited.",
    footer = {
      "%nExample:",
      "    starling fill --full-after 120 --move-bandwidth 64kb",
      "%nExit codes: 0 passed, 1 a write was lost or the predictive cluster refused one, 2 invalid arguments."
    })
public final class FillCommand extends ScenarioCommand {
  @Option(
      names = "--full-after",
      paramLabel = "SECONDS",
      description = "When the node would be full without moves. Default: ${DEFAULT-VALUE}.")
  private int fullSeconds = 80;

  @Option(
      names = "--move-bandwidth",
      paramLabel = "SIZE",
      description = "The nodes' move-bandwidth. Default: ${DEFAULT-VALUE}.")
  private String bandwidth = "128kb";

  @Option(
      names = "--replicas",
      paramLabel = "1|3",
      description =
          "Copies of each segment. A cluster has twice as many nodes. Default: ${DEFAULT-VALUE}.")
  private int replicas = 1;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (fullSeconds < 1) {
      throw usageError("--full-after must be at least 1");
    }
    if (replicas != 1 && replicas != 3) {
      throw usageError("--replicas must be 1 or 3");
    }
    try (Arena reactive = open("0s");
        Arena predictive = open("1h");
        ExecutorService threads = Executors.newFixedThreadPool(2)) {
      Future<FillReport.Run> first = threads.submit(() -> run("reactive", reactive));
      Future<FillReport.Run> second = threads.submit(() -> run("predictive", predictive));
      FillReport result = FillReport.of(first.get(), second.get());
      reactive.settle(result, progress());
      predictive.settle(result, progress());
      return print(result);
    } catch (ExecutionException failed) {
      throw new IOException(failed.getMessage(), failed);
    }
  }

  private Arena open(String forecastHorizon) throws IOException, InterruptedException {
    List<String> flags =
        List.of(
            "--forecast-horizon=" + forecastHorizon,
            "--move-bandwidth=" + bandwidth,
            "--maxmemory=" + FillRun.LIMIT_BYTES,
            "--segments=" + FillRun.SEGMENTS,
            "--replicas=" + replicas,
            "--warm-up=0s",
            "--loops=1");
    StarlingNode.Program program = StarlingNode.Program.own().withFlags(flags);
    return Arena.open(program, 2 * replicas, /* spares= */ 0, Optional.empty());
  }

  private FillReport.Run run(String policy, Arena arena) throws IOException, InterruptedException {
    Consumer<String> progress = line -> progress().println(policy + ": " + line);
    progress.accept("the nodes have started in " + arena.directory());
    return new FillRun(arena, progress).run(Duration.ofSeconds(fullSeconds));
  }
}
