package io.starling.chaos.scenario.rebalance;

import io.starling.chaos.harness.arena.QuotaCluster;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.Poll;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.traffic.ClosedLoop;
import io.starling.chaos.harness.traffic.OpenLoop;
import io.starling.chaos.harness.traffic.PipelinedClient;
import io.starling.chaos.harness.traffic.Traffic;
import io.starling.chaos.harness.traffic.VersionedKeys;
import io.starling.chaos.scenario.rebalance.StagePlayer.Stage;
import io.starling.node.admin.StatusReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Fills three nodes, measures what they can serve, and plays the events at a part of that rate. */
final class RebalanceRun {
  static final int FOUNDERS = 3;

  private static final double WRITE_SHARE = 0.5;
  private static final int VALUE_BYTES = 200;

  /** A requested key with its name, value and overhead. */
  private static final int ENTRY_BYTES = 256;

  /** Further data is in keys that get no requests, and have larger values so as to load faster. */
  private static final int KEYS_MAX = 1_000_000;

  private static final int BULK_VALUE_BYTES = 2_000;

  private static final int CAPACITY_SECONDS = 8;

  /** Before moves resume and again after that, so that the flood causes none. */
  private static final int SETTLING_SECONDS = 3;

  private static final int CONTROL_SECONDS = 10;

  /** Well below {@code grace}, after which the repair would start by itself. */
  private static final int DEATH_SECONDS_MAX = 30;

  private static final Duration SPREAD_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(10);

  private final QuotaCluster nodes;
  private final RebalanceSettings settings;
  private final PrintWriter progress;
  private final List<StageReport> stages = new ArrayList<>();
  private int started = FOUNDERS;

  RebalanceRun(QuotaCluster nodes, RebalanceSettings settings, PrintWriter progress) {
    this.nodes = nodes;
    this.settings = settings;
    this.progress = progress;
  }

  RebalanceReport run(List<Event> events) throws IOException, InterruptedException {
    found();
    long bytes = 1_000_000L * settings.segmentMegabytes() * settings.segments();
    int count = (int) Math.min(KEYS_MAX, bytes / ENTRY_BYTES);
    int bulkCount = (int) ((bytes - (long) count * ENTRY_BYTES) / BULK_VALUE_BYTES);
    VersionedKeys keys = new VersionedKeys(IntStream.range(0, count), VALUE_BYTES);
    VersionedKeys bulk =
        new VersionedKeys(IntStream.range(count, count + bulkCount), BULK_VALUE_BYTES);
    progress.printf("Storing %,d MB.%n", bytes / 1_000_000);
    try (PipelinedClient loader = new PipelinedClient(nodes.seed(), bulk)) {
      ClosedLoop.fill(loader);
    }
    List<Address> founders =
        nodes.members().stream().map(node -> node.server().address(settings.port())).toList();
    try (PipelinedClient client = new PipelinedClient(founders, keys)) {
      ClosedLoop.fill(client);
      int capacity = measureCapacity(client);
      int rate = (int) Math.ceil(settings.share() * capacity);
      progress.printf("Three nodes can serve %,d requests/s, and get %,d.%n", capacity, rate);
      play(client, rate, events);
      progress.println("Reading all keys back.");
      nodes.setQuota(QuotaCluster.SETUP_CORES);
      int lost = ClosedLoop.countLost(client) + countLost(bulk);
      long writes = keys.acknowledgedWrites() + bulk.acknowledgedWrites();
      return RebalanceReport.of(
          settings, new RebalanceReport.Load(capacity, rate, writes, lost), stages);
    }
  }

  /** Pauses moves once each node has its share, which takes much longer under load. */
  private void found() throws IOException, InterruptedException {
    progress.printf("Starting %d nodes.%n", FOUNDERS);
    nodes.start(FOUNDERS);
    for (String id : nodes.operator().byId().keySet()) {
      if (!Poll.until(
          SPREAD_TIMEOUT, () -> Goals.hasShare(nodes.placement().segments(), id, FOUNDERS))) {
        throw new IOException("the new cluster did not spread its segments over all nodes");
      }
    }
    nodes.pauseMoves(true);
  }

  /**
   * Warms up with small batches and with full ones, which run different code. Applies the quota.
   */
  private int measureCapacity(PipelinedClient client) throws IOException, InterruptedException {
    progress.printf("Warming up for %d s.%n", settings.warmUpSeconds());
    Traffic traffic = Traffic.warmUp(WRITE_SHARE, client.keys().count());
    int half = settings.warmUpSeconds() / 2;
    try (OpenLoop load = OpenLoop.start(client, traffic)) {
      load.sleepUntil(settings.warmUpSeconds() - half);
    }
    int _ = ClosedLoop.capacity(client, traffic, FOUNDERS, half);
    nodes.setQuota(settings.quotaCores());
    return ClosedLoop.capacity(client, traffic, FOUNDERS, CAPACITY_SECONDS);
  }

  /** Stops after a control that is slow, and after an event that does not end. */
  private void play(PipelinedClient client, int rate, List<Event> events)
      throws IOException, InterruptedException {
    Traffic traffic = Traffic.even(rate, WRITE_SHARE, client.keys().count());
    try (OpenLoop load = OpenLoop.start(client, traffic)) {
      load.sleepUntil(SETTLING_SECONDS);
      nodes.pauseMoves(false);
      // The first answers of the admin ports are costly, and must not fall into the control.
      long _ = nodes.shippedBytes();
      load.sleepUntil(2 * SETTLING_SECONDS);
      StagePlayer player = new StagePlayer(nodes, load, progress);
      stages.add(player.watch(StageReport.CONTROL, CONTROL_SECONDS));
      if (!RebalanceReport.isFast(stages.getFirst())) {
        return;
      }
      for (int at = 0; at < events.size() && stages.getLast().ended(); at++) {
        for (Stage stage : stagesOf(events.get(at), client)) {
          stages.add(player.play(stage));
        }
      }
    }
  }

  private List<Stage> stagesOf(Event event, PipelinedClient client) throws IOException {
    ServerProcess newest = nodes.members().getLast();
    String id = nodes.operator().id(newest);
    Predicate<StatusReport> replaced = status -> Goals.isReplaced(status, id);
    return switch (event) {
      case JOIN -> List.of(join(started++));
      case DRAIN -> List.of(stage(event, () -> tell(newest, "drain", Map.of()), replaced));
      case REPAIR -> List.of(death(newest, id, client), stage(event, () -> forget(id), replaced));
    };
  }

  private Stage stage(Event event, StagePlayer.Action action, Predicate<StatusReport> goal) {
    return new Stage(
        event.toString(),
        action,
        (status, seconds) -> goal.test(status),
        settings.eventSecondsMax(),
        settings.afterSeconds());
  }

  private Stage join(int index) {
    int port = nodes.nodes().get(index).address(ClientPort.CLUSTER).port();
    return stage(
        Event.JOIN,
        () -> nodes.launch(index),
        status ->
            status.nodes().stream()
                .filter(node -> node.clusterPort() == port)
                .anyMatch(node -> Goals.hasShare(status.segments(), node.id(), FOUNDERS + 1)));
  }

  private Stage death(ServerProcess victim, String id, PipelinedClient client) {
    return new Stage(
        StageReport.DEATH,
        () -> {
          client.abandon(victim.server().address(settings.port()));
          nodes.kill(victim);
        },
        (status, seconds) -> Goals.hasFailedOver(status, id, seconds),
        DEATH_SECONDS_MAX,
        /* afterSeconds= */ 0);
  }

  /** Tells every node, as {@code starling forget} does. */
  private void forget(String id) throws IOException, InterruptedException {
    for (ServerProcess node : nodes.members()) {
      tell(node, "forget", Map.of("node", id));
    }
  }

  private void tell(ServerProcess node, String action, Map<String, String> parameters)
      throws IOException, InterruptedException {
    nodes.operator().persuade(node, action, parameters, ACTION_TIMEOUT);
  }

  private int countLost(VersionedKeys keys) throws IOException {
    try (PipelinedClient reader = new PipelinedClient(nodes.seed(), keys)) {
      return ClosedLoop.countLost(reader);
    }
  }
}
