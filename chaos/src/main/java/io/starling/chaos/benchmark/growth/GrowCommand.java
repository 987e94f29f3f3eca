package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.arena.Staging;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import io.starling.node.chart.SvgChart;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code starling grow}. */
@Command(
    name = "grow",
    header = "Add a node to a cluster under load, then drain it, and measure latency.",
    description = {
      "%nStarts and fills a local cluster. Clients send 50 %% reads and 50 %% writes"
          + " while a new node joins, receives its share, is drained and stops. Requests follow"
          + " a fixed schedule and are timed from when they were due, so a pause counts against"
          + " every request it delays.",
      "%nThe run passes if:",
      "  clients receive no errors (cluster redirects are not errors);",
      "  every reply is correct, including a final read of every entry;",
      "  the new node receives its share and is fully drained;",
      "  `starling verify` finds all copies equal, and all reserves are released.",
      "%nClients and nodes share the machine. The default rate suits two processors; at"
          + " higher rates the clients affect the results."
    },
    footer = {
      "%nExamples:",
      "    starling grow --html grow.html",
      "    starling grow --client lettuce --mode port1 --entries 50000 --large 5 --steady 10",
      "%nExit codes: 0 passed, 1 failed, 2 invalid command line."
    })
public final class GrowCommand extends ScenarioCommand {

  @Mixin private GrowOptions options = new GrowOptions();
  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws Exception {
    if (cluster.rate() == 0) {
      throw new IllegalArgumentException("--rate must be at least 1");
    }
    PrintWriter progress = progress();
    Staging staging = Staging.of(/* parted= */ false, Recovery.BY_CLIENT).withLatecomers(1);
    try (Arena arena = Arena.open(cluster, staging)) {
      GrowReport result = new GrowRun(arena, cluster, options, progress).run();
      if (options.svg().isPresent()) {
        write(options.svg().get(), SvgChart.of(GrowPicture.of(result)), progress);
      }
      if (options.html().isPresent()) {
        write(options.html().get(), GrowText.html(result), progress);
      }
      arena.settle(result, progress);
      return print(result);
    }
  }

  private static void write(Path file, String text, PrintWriter progress) throws IOException {
    Files.writeString(file, text);
    progress.println("wrote " + file);
  }
}
