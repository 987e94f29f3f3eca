package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.arena.QuotaCluster;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.traffic.OpenLoop;
import io.starling.chaos.harness.traffic.PipelinedClient;
import io.starling.chaos.harness.traffic.VersionedKeys;
import io.starling.node.chart.SvgChart;
import io.starling.node.cli.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling chaos hot-spot}. */
@Command(
    name = "hot-spot",
    header = "Measure how soon balancing relieves an overloaded node.",
    description = {
      "%nRuns nodes with default settings and cgroup CPU quotas (requires root), measures what"
          + " they can serve, and overloads some of them. The default phases take about ten minutes.",
      "%nPhases: off (moves are paused), reacting (no warning), announced (an event, 15 s ahead),"
          + " learned (an hourly job in imported history), copying (writes that only moving"
          + " copies can spread), copying-announced and copying-learned (the same writes, with"
          + " either warning).",
      "%nA run is valid if the hot spot is slow with moves off, and the same rate on all nodes is"
          + " not. Exits with 0 only if it is valid, every hot spot was relieved, and no"
          + " acknowledged write was lost."
    })
public final class HotSpotCommand extends ScenarioCommand {
  private static final int KEYS = 200_000;
  private static final int VALUE_BYTES = 200;

  @Option(
      names = "--phase",
      paramLabel = "NAME",
      split = ",",
      description = "Any of ${COMPLETION-CANDIDATES}. Default: all but the last two.")
  private List<Phase> phases = List.copyOf(EnumSet.range(Phase.OFF, Phase.COPYING));

  @Option(
      names = "--cores",
      paramLabel = "N",
      description =
          "CPU quota of a cluster's nodes together, 0.5 to 4. Default: "
              + RoleRun.CORES
              + ", and "
              + CopyRun.CORES
              + " in the copying phases.")
  private @Nullable Double cores;

  @Option(
      names = "--overload",
      paramLabel = "TIMES",
      description =
          "Rate of a hot spot, as a multiple of what its nodes can serve; 1 to 4. Default: "
              + RoleRun.OVERLOAD
              + ", and "
              + CopyRun.OVERLOAD
              + " in the copying phases.")
  private @Nullable Double overload;

  @Option(
      names = "--segment-size",
      paramLabel = "MB",
      description = "Data of each hot segment in the copying phases. Default: ${DEFAULT-VALUE}.")
  private int segmentMegabytes = 16;

  @Option(
      names = "--lead",
      paramLabel = "SECONDS",
      description =
          "Time from the warning to the hot spot in copying-announced and copying-learned, 10 to"
              + " 1800. Default: ${DEFAULT-VALUE}.")
  private int leadSeconds = 120;

  @Option(
      names = "--long-control",
      description =
          "Run the control copying-off for the 60 s of the phase copying, and compare their failed"
              + " requests.")
  private boolean longControl;

  @Option(
      names = "--csv",
      paramLabel = "FILE",
      description = "Write the requests and latency of each second to this file.")
  private @Nullable Path csv;

  @Option(
      names = "--chart",
      paramLabel = "FILE",
      description = "Draw the p99 of each second into this SVG file.")
  private @Nullable Path chart;

  @Option(names = "--keep", description = "Keep data and logs even if the run passes.")
  private boolean keep;

  private interface Run {
    ClusterReport on(HotSpotCluster cluster) throws IOException, InterruptedException;
  }

  @Override
  public Integer call() throws IOException, InterruptedException, CommandFailedException {
    require(cores == null || (cores >= 0.5 && cores <= 4), "--cores must be from 0.5 to 4");
    require(overload == null || (overload >= 1 && overload <= 4), "--overload must be from 1 to 4");
    require(
        segmentMegabytes >= 1 && segmentMegabytes <= 500, "--segment-size must be from 1 to 500");
    require(!phases.isEmpty(), "--phase needs at least one name");
    require(leadSeconds >= 10 && leadSeconds <= 1_800, "--lead must be from 10 to 1800");
    require(
        !spec.commandLine().getParseResult().hasMatchedOption("--lead")
            || phases.contains(Phase.COPYING_ANNOUNCED)
            || phases.contains(Phase.COPYING_LEARNED),
        "--lead needs the phase copying-announced or copying-learned");
    require(
        !longControl || phases.contains(Phase.COPYING), "--long-control needs the phase copying");
    QuotaCluster.requireQuotas();
    // A path that cannot be written must not cost a whole run.
    write(csv, "");
    write(chart, "");
    HotSpotReport result = inTemporaryDirectory("starling-hot-spot", keep, this::runAll);
    write(csv, result.csv());
    write(chart, SvgChart.of(HotSpotPicture.of(result)));
    return print(result);
  }

  private static void write(@Nullable Path file, String text) throws IOException {
    if (file != null) {
      Files.writeString(file, text);
    }
  }

  private HotSpotReport runAll(Path directory) throws IOException, InterruptedException {
    Set<Phase> chosen = EnumSet.copyOf(phases);
    List<ClusterReport> clusters = new ArrayList<>();
    if (!chosen.stream().allMatch(Phase::needsCopies)) {
      Run roles = cluster -> new RoleRun(cluster).run(chosen);
      var settings = settings(RoleRun.NODES, RoleRun.CORES, RoleRun.OVERLOAD, OpenLoop.INTERVAL);
      clusters.add(run(directory.resolve("roles"), RoleRun.NODES, settings, roles));
    }
    List<Phase> copying = chosen.stream().filter(Phase::needsCopies).toList();
    for (int played = 0; played < copying.size(); played += clusters.getLast().phases().size()) {
      List<Phase> left = copying.subList(played, copying.size());
      var own = new CopyRun.Settings(segmentMegabytes, leadSeconds, longControl && played == 0);
      Run copies = cluster -> new CopyRun(cluster, own).run(left);
      var settings = settings(CopyRun.NODES, CopyRun.CORES, CopyRun.OVERLOAD, CopyRun.INTERVAL);
      Path data = directory.resolve(played == 0 ? "copies" : left.getFirst().toString());
      clusters.add(run(data, CopyRun.NODES, settings, copies));
    }
    return HotSpotReport.of(clusters);
  }

  private HotSpotCluster.Settings settings(
      int count, double defaultCores, double defaultOverload, Duration interval) {
    return new HotSpotCluster.Settings(
        Objects.requireNonNullElse(cores, defaultCores) / count,
        Objects.requireNonNullElse(overload, defaultOverload),
        interval,
        progress());
  }

  private ClusterReport run(Path directory, int count, HotSpotCluster.Settings settings, Run run)
      throws IOException, InterruptedException {
    progress().printf("Starting %d nodes.%n", count);
    VersionedKeys keys = new VersionedKeys(IntStream.range(0, KEYS), VALUE_BYTES);
    try (QuotaCluster nodes = new QuotaCluster(Files.createDirectory(directory), count, List.of());
        PipelinedClient client = new PipelinedClient(nodes.seed(), keys)) {
      nodes.start(count);
      return run.on(new HotSpotCluster(nodes, client, settings));
    }
  }
}
