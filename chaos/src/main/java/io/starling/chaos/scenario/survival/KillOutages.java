package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine;

/**
 * The result of {@code starling survive --mode port1 --with-secret}, for benchmarks.
 *
 * @param medianMillis time after a kill without any acknowledged write
 * @param slotMedianMillis the same for the hash slot that waited longest
 */
public record KillOutages(
    long medianMillis, long maxMillis, long slotMedianMillis, long acknowledgedWrites) {
  private static final long SEED = 1;
  private static final Duration TIME_MAX = Duration.ofMinutes(30);

  /**
   * Starts three nodes and kills them in turn.
   *
   * @param client a value of {@code --client}
   * @throws IOException if a check of the run fails, such as that no write is lost
   */
  public static KillOutages measure(String client, int kills, Path directory, PrintWriter progress)
      throws IOException, InterruptedException {
    ClusterOptions options =
        CommandLine.populateCommand(
            new ClusterOptions(),
            "--client=" + client,
            "--mode=port1",
            "--with-secret",
            "--directory=" + directory);
    List<PlannedFault> plan =
        PlannedFault.plan(
            List.of(new Scenario(State.WRITING, Fault.KILL)), kills, options.nodes(), SEED);
    SurvivalReport report =
        new Acceptance(options, new ServerOption(), Recovery.BY_CALLER, progress)
            .run(plan, SEED, TIME_MAX)
            .withAllOf(kills);
    if (!report.held()) {
      throw new IOException("failed checks: " + report.broken());
    }
    Unavailability outages = report.unavailability().getFirst();
    return new KillOutages(
        outages.anyWrite().medianMillis(),
        outages.anyWrite().maxMillis(),
        outages.slot().medianMillis(),
        report.acknowledgedWrites());
  }
}
