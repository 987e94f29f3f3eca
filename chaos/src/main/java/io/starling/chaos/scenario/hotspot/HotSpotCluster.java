package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.arena.Placement;
import io.starling.chaos.harness.arena.QuotaCluster;
import io.starling.chaos.harness.traffic.ClosedLoop;
import io.starling.chaos.harness.traffic.OpenLoop;
import io.starling.chaos.harness.traffic.PipelinedClient;
import io.starling.chaos.harness.traffic.Traffic;
import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Prepares default nodes for hot spots, and does what their operator would. */
final class HotSpotCluster {
  private static final int CAPACITY_SECONDS = 10;
  private static final int SPREAD_SECONDS_MAX = 60;

  /** Of an even share. Placement weighs load, so it may settle below the first of the two. */
  private static final double SHARE_WANTED = 0.85;

  private static final double SHARE_MIN = 0.5;

  /** A new node begins its first round after three minutes, and a round takes up to 64 s. */
  private static final Duration FIRST_FORECASTS = Duration.ofSeconds(180 + 64);

  private final long readyNanos = System.nanoTime();
  private final QuotaCluster nodes;
  private final PipelinedClient client;
  private final Settings settings;

  /**
   * What the command line chooses.
   *
   * @param overload the hot rate as a multiple of the measured capacity
   * @param interval between two batches of requests
   */
  record Settings(double quotaCores, double overload, Duration interval, PrintWriter progress) {}

  HotSpotCluster(QuotaCluster nodes, PipelinedClient client, Settings settings) {
    this.nodes = nodes;
    this.client = client;
    this.settings = settings;
  }

  QuotaCluster nodes() {
    return nodes;
  }

  PipelinedClient client() {
    return client;
  }

  double quotaCores() {
    return settings.quotaCores();
  }

  OpenLoop startLoad(Traffic traffic) {
    return OpenLoop.start(client, traffic, settings.interval());
  }

  PrintWriter progress() {
    return settings.progress();
  }

  /**
   * Pauses moves once every node has its share, then fills the nodes and warms them up. The order
   * matters: under load, a new cluster takes much longer to spread its segments.
   */
  void prepare(int writePercent, int warmUpSeconds) throws IOException, InterruptedException {
    awaitSpread();
    nodes.pauseMoves(true);
    int keys = client.keys().count();
    progress().printf("Storing %,d keys, and warming up for %d s.%n", keys, warmUpSeconds);
    ClosedLoop.fill(client);
    try (OpenLoop load = startLoad(Traffic.warmUp(writePercent / 100.0, keys))) {
      load.sleepUntil(warmUpSeconds);
    }
  }

  private void awaitSpread() throws IOException, InterruptedException {
    int count = nodes.nodes().size();
    for (int waited = 0; waited < SPREAD_SECONDS_MAX; waited++) {
      if (placement().isSpreadOver(count, SHARE_WANTED)) {
        return;
      }
      Thread.sleep(1_000);
    }
    if (!placement().isSpreadOver(count, SHARE_MIN)) {
      throw new IOException("the new cluster did not spread its segments over all nodes");
    }
    progress().println("The segments are spread unevenly.");
  }

  /** Applies the quota, and measures what the primaries of these segments can serve of them. */
  int measureCapacity(List<SegmentReport> segments, int writePercent) throws IOException {
    nodes.setQuota(settings.quotaCores());
    return overload(segments, writePercent, CAPACITY_SECONDS);
  }

  /** Sends as much as the primaries of these segments can serve, and returns that rate. */
  int overload(List<SegmentReport> segments, int writePercent, int seconds) throws IOException {
    int[] keys = keysOf(segments);
    Traffic traffic =
        new Traffic(second -> 0, writePercent / 100.0, random -> keys[random.nextInt(keys.length)]);
    int primaries = (int) segments.stream().map(SegmentReport::primary).distinct().count();
    return ClosedLoop.capacity(client, traffic, primaries, seconds);
  }

  HotSpotRates ratesFor(int capacity, int writePercent) {
    progress().printf("The nodes of the hot spot can serve %,d requests/s.%n", capacity);
    return HotSpotRates.of(capacity, settings.overload(), writePercent);
  }

  int[] keysOf(List<SegmentReport> segments) throws IOException {
    if (segments.isEmpty()) {
      throw new IOException("no segment is placed as the hot spot needs");
    }
    return client.keys().inSlots(Placement.slots(segments)::get);
  }

  Placement placement() throws IOException {
    return nodes.placement();
  }

  /** Until the nodes have forecast all their segments once; 0 if they have. */
  int secondsUntilForecasts() {
    return (int)
        Math.max(0, FIRST_FORECASTS.minusNanos(System.nanoTime() - readyNanos).toSeconds());
  }

  /** An event has one range of slots, so each segment gets its own. */
  PhasePlayer.Warning events(List<SegmentReport> segments, double factor, int seconds) {
    return start -> {
      for (SegmentReport segment : segments) {
        act(
            "event-add",
            Map.of(
                "name", "hot-spot-" + segment.segment(),
                "from", Long.toString(start.toEpochMilli()),
                "to", Long.toString(start.plusSeconds(seconds).toEpochMilli()),
                "factor", Double.toString(factor),
                "first-slot", Integer.toString(segment.firstSlot()),
                "last-slot", Integer.toString(segment.lastSlot())));
      }
    };
  }

  /** Imports a history in which the hot spot is an {@link HourlyJob}. */
  PhasePlayer.Warning history(List<SegmentReport> segments, HotSpotRates rates) {
    int slots = Placement.slots(segments).cardinality();
    return start -> {
      HourlyJob job =
          new HourlyJob(start, rates.baseOf(slots) / segments.size(), rates.factorOf(slots));
      nodes.importHistory(job.log(segments, Instant.now()));
    };
  }

  private void act(String action, Map<String, String> parameters) throws IOException {
    String _ = nodes.admin().act(action, parameters, null);
  }

  /** Lifts the quota, reads all keys back, and counts those that were ever wrong. */
  int countLost() throws IOException {
    progress().println("Reading all keys back.");
    nodes.setQuota(QuotaCluster.SETUP_CORES);
    return ClosedLoop.countLost(client);
  }
}
