package io.starling.chaos.scenario.decline;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ReportOption;
import io.starling.chaos.harness.arena.Staging;
import io.starling.chaos.harness.faults.Means;
import io.starling.chaos.harness.process.MemoryPressure;
import io.starling.chaos.harness.process.ProcessorLimit;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling survive-decline}. */
@Command(
    name = "survive-decline",
    header = "Let a node get worse until it dies, and see that it has left before.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nRuns a cluster on this machine under a mixed load. The disk of its last node gets slower"
          + " and slower, its container runs short of memory, and others take its processors; then"
          + " the node dies (needs root and strace).",
      "%nIt holds if the node had handed over all its primary roles by then, no other node left, no"
          + " client saw an error, and every answer was right.",
      "%nWith --calm nothing goes wrong, but the load comes in gusts: it holds if no node leaves."
    },
    footer = {
      "%nExamples:",
      "    starling survive-decline --rate 1000",
      "    starling survive-decline --rate 1000 --only steal",
      "    starling survive-decline --rate 1000 --calm 3600",
      "%nExit codes: 0 it held, 1 it did not, 2 wrong command line."
    })
public final class SurviveDeclineCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--step",
      paramLabel = "SECONDS",
      defaultValue = "18",
      description = "How long each of eight steps lasts. Default: ${DEFAULT-VALUE}.")
  private int stepSeconds = 18;

  @Option(
      names = "--only",
      paramLabel = "disk|memory|steal",
      description = "Lets the node suffer from nothing else. Default: all of them.")
  private @Nullable Trouble only;

  @Option(
      names = "--calm",
      paramLabel = "SECONDS",
      defaultValue = "0",
      description = "Lets nothing go wrong for so long.")
  private int calmSeconds;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Of calls and gusts; not of their timing. Default: ${DEFAULT-VALUE}.")
  private long seed = 1;

  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private ReportOption report = new ReportOption();

  @Override
  public Integer call() throws Exception {
    PrintWriter progress = report.progress(spec);
    Set<Trouble> troubles = only == null ? EnumSet.allOf(Trouble.class) : EnumSet.of(only);
    if (calmSeconds == 0) {
      requireMeans(troubles);
    }
    Staging staging = Staging.of(/* parted= */ false, Recovery.BY_CLIENT);
    try (Arena arena = Arena.open(cluster, staging)) {
      DeclineReport result =
          calmSeconds > 0
              ? new CalmRun(arena, cluster, progress).run(Duration.ofSeconds(calmSeconds), seed)
              : new DeclineRun(arena, cluster, troubles, progress)
                  .run(Duration.ofSeconds(stepSeconds), seed);
      cluster.settle(arena, result, progress);
      return report.print(spec, result);
    }
  }

  private static void requireMeans(Set<Trouble> troubles) throws IOException {
    for (Trouble trouble : troubles) {
      Optional<String> obstacle =
          switch (trouble) {
            case DISK -> Means.TRACING.obstacle();
            case MEMORY -> MemoryPressure.obstacle();
            case STEAL -> ProcessorLimit.obstacle();
          };
      if (obstacle.isPresent()) {
        throw new IOException("a node cannot be made worse here: " + obstacle.get());
      }
    }
  }
}
