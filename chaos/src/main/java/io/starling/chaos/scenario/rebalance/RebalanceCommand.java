package io.starling.chaos.scenario.rebalance;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.QuotaCluster;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.node.cli.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling chaos rebalance}. */
@Command(
    name = "rebalance",
    header = "Measure what a join, a drain and a repair cost the clients of busy nodes.",
    description = {
      "%nRuns three nodes with default settings and cgroup CPU quotas (requires root), measures"
          + " what they can serve, and sends a part of that, half of it writes. A fourth node"
          + " joins, and is then drained, or killed and its copies replaced. Takes about six"
          + " minutes.",
      "%nA run is valid if the load is fast before the first event. Exits with 0 only if it is"
          + " valid, every event ended, no request failed except through the kill itself, and no"
          + " acknowledged write was lost."
    },
    footer = {
      "%nExamples:",
      "    starling chaos rebalance --events join,repair",
      "    starling chaos rebalance --mode port1 --segments 8 --segment-size 200 --share 0.45"
    })
public final class RebalanceCommand extends ScenarioCommand {
  private static final int EVENTS_MAX = 8;
  private static final int MEGABYTES_MAX = 8_000;

  @Option(
      names = "--events",
      paramLabel = "NAME",
      split = ",",
      description =
          "Up to eight of ${COMPLETION-CANDIDATES}. Joins take turns with the others, and come"
              + " first. Default: join,drain,join,repair.")
  private List<Event> events = List.of(Event.JOIN, Event.DRAIN, Event.JOIN, Event.REPAIR);

  @Option(
      names = "--mode",
      paramLabel = "port1|port2",
      converter = ClusterOptions.PortWord.class,
      description = "port1: standalone clients. port2: Redis Cluster clients. Default: port2.")
  private ClientPort port = ClientPort.CLUSTER;

  @Option(
      names = "--segments",
      paramLabel = "N",
      description = "Number of segments, a power of two from 4 to 1024. Default: ${DEFAULT-VALUE}.")
  private int segments = 256;

  @Option(
      names = "--segment-size",
      paramLabel = "MB",
      description = "Data of each segment, 1 to 800. Default: ${DEFAULT-VALUE}.")
  private int segmentMegabytes = 1;

  @Option(
      names = "--cores",
      paramLabel = "N",
      description = "CPU quota of four nodes together, 0.5 to 4. Default: ${DEFAULT-VALUE}.")
  private double cores = 1.4;

  @Option(
      names = "--share",
      paramLabel = "PART",
      description =
          "Request rate, as a part of what three flooded nodes serve; 0.05 to 1. Default:"
              + " ${DEFAULT-VALUE}.")
  private double share = 0.6;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description = "Load before the capacity is measured, 2 to 600. Default: ${DEFAULT-VALUE}.")
  private int warmUpSeconds = 24;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Time that an event may take, 1 to 3600. Default: ${DEFAULT-VALUE}.")
  private int eventSecondsMax = 180;

  @Option(
      names = "--after",
      paramLabel = "SECONDS",
      description =
          "Time after its end that counts for an event, 0 to 600. Default: ${DEFAULT-VALUE}.")
  private int afterSeconds = 10;

  @Option(names = "--keep", description = "Keep data and logs even if the run passes.")
  private boolean keep;

  @Override
  public Integer call() throws IOException, InterruptedException, CommandFailedException {
    require(
        !events.isEmpty() && events.size() <= EVENTS_MAX && Event.alternate(events),
        "--events needs one to eight names: join, then drain or repair, then join again");
    require(
        segments >= 4 && segments <= 1_024 && Integer.bitCount(segments) == 1,
        "--segments must be a power of two from 4 to 1024");
    require(
        segmentMegabytes >= 1 && segmentMegabytes <= 800, "--segment-size must be from 1 to 800");
    require(
        segments * segmentMegabytes <= MEGABYTES_MAX,
        "--segments times --segment-size must be at most " + MEGABYTES_MAX);
    require(cores >= 0.5 && cores <= 4, "--cores must be from 0.5 to 4");
    require(share >= 0.05 && share <= 1, "--share must be from 0.05 to 1");
    require(warmUpSeconds >= 2 && warmUpSeconds <= 600, "--warm-up must be from 2 to 600");
    require(eventSecondsMax >= 1 && eventSecondsMax <= 3_600, "--timeout must be from 1 to 3600");
    require(afterSeconds >= 0 && afterSeconds <= 600, "--after must be from 0 to 600");
    QuotaCluster.requireQuotas();
    return print(inTemporaryDirectory("starling-rebalance", keep, this::run));
  }

  private RebalanceReport run(Path directory) throws IOException, InterruptedException {
    RebalanceSettings settings =
        new RebalanceSettings(
            port,
            segments,
            segmentMegabytes,
            cores / (RebalanceRun.FOUNDERS + 1),
            share,
            warmUpSeconds,
            eventSecondsMax,
            afterSeconds);
    int count = RebalanceRun.FOUNDERS + Collections.frequency(events, Event.JOIN);
    try (QuotaCluster nodes =
        new QuotaCluster(directory, count, List.of("--segments=" + segments))) {
      return new RebalanceRun(nodes, settings, progress()).run(events);
    }
  }
}
