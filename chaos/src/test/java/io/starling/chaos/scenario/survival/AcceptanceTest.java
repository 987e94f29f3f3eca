package io.starling.chaos.scenario.survival;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** One real scenario in a real cluster: the long runs are commands. */
@Tag("long")
final class AcceptanceTest {
  @Test
  @Timeout(value = 4, unit = TimeUnit.MINUTES)
  void aClusterSurvivesThatANodeLosesItsDisk() throws Exception {
    ClusterOptions options =
        CommandLine.populateCommand(
            new ClusterOptions(),
            "--threads=4",
            "--rate=400",
            "--jvm-option=-Xmx256m",
            "--node-option=--segments=8",
            "--node-option=--lease=2s",
            // Longer than the test: new copies are made because nodes were told to, or not at all.
            "--node-option=--grace=1h");
    PlannedFault wipe =
        new PlannedFault(new Scenario(State.WRITING, Fault.WIPE), 0, Duration.ZERO, 1);
    StringWriter progress = new StringWriter();
    SurvivalReport report =
        new Acceptance(options, new ServerOption(), Recovery.BY_CALLER, new PrintWriter(progress))
            .run(List.of(wipe), 1, Duration.ofMinutes(1));
    assertTrue(report.held(), () -> progress + report.text());
    assertEquals(1, report.faults());
  }
}
