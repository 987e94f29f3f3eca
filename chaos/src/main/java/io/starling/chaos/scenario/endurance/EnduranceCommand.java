package io.starling.chaos.scenario.endurance;

import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.node.chart.SvgChart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling chaos endurance}. */
@Command(
    name = "endurance",
    header = "Run three nodes at full load for hours, and check that their resources level off.",
    description = {
      "%nClients use short-lived keys and connections, a queue, a stream, scripts and transactions,"
          + " while the third node restarts again and again. Needs Linux.",
      "%nExits with 0 only if no client got an error, and no figure of the other two nodes is over"
          + " a tenth higher in the last quarter of the run than in the second."
    })
public final class EnduranceCommand extends ScenarioCommand {
  private static final int MINUTES_MAX = 7 * 24 * 60;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "Length of the run, a multiple of 4. Default: ${DEFAULT-VALUE}.")
  private int minutes = 120;

  @Option(
      names = "--restart-every",
      paramLabel = "MINUTES",
      description = "Time between restarts. Default: ${DEFAULT-VALUE}.")
  private int restartMinutes = 10;

  @Option(
      names = "--chart",
      paramLabel = "FILE",
      description = "Draw the figures of each minute into this SVG file.")
  private @Nullable Path chart;

  @Option(names = "--keep", description = "Keep data and logs even if the run passes.")
  private boolean keep;

  @Override
  public Integer call() throws Exception {
    require(
        minutes > 0 && minutes <= MINUTES_MAX && minutes % 4 == 0,
        "--minutes must be a multiple of 4, up to " + MINUTES_MAX);
    require(restartMinutes >= 1, "--restart-every must be at least 1");
    // A path that cannot be written must not cost a whole run.
    draw("");
    EnduranceReport result = inTemporaryDirectory("starling-endurance", keep, this::run);
    draw(SvgChart.of(result.picture()));
    return print(result);
  }

  private void draw(String svg) throws IOException {
    if (chart != null) {
      Files.writeString(chart, svg);
    }
  }

  private EnduranceReport run(Path directory) throws IOException, InterruptedException {
    try (ClusterUnderTest cluster =
        ClusterUnderTest.start(
            StarlingNode.servers(
                StarlingNode.Program.own(), Collections.nCopies(3, "127.0.0.1"), directory),
            ClusterUnderTest.Formation.BY_ITSELF,
            null,
            EnduranceRun.TIMEOUT)) {
      return new EnduranceRun(cluster, progress()).run(minutes, restartMinutes);
    }
  }
}
