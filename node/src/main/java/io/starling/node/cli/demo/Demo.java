package io.starling.node.cli.demo;

import io.starling.node.bench.Bench;
import io.starling.node.bench.Load;
import io.starling.node.bench.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * The demo's steps, in order. The load continues after the last one, until {@link #close}.
 *
 * <p>The nodes balance on a small declared network capacity, because a fixed request rate uses the
 * same share of that on any machine.
 */
public final class Demo implements AutoCloseable {
  public static final int NODES = 3;
  static final int SEGMENTS = 64;
  static final int NETWORK_BYTES_PER_SECOND = 6_000_000;

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int ORDERS_WHILE_DOWN = 300;
  private static final int PIPELINE = 500;

  private final List<DemoNode> nodes;
  private final Narrator narrator;
  private final ClusterObserver cluster;
  private final Bench bench;
  private final OrderLedger ledger = new OrderLedger();

  /**
   * @param nodes ready, and started with {@link #nodeOptions}. The first stays up.
   */
  public Demo(List<DemoNode> nodes, Narrator narrator) throws IOException {
    this.nodes = List.copyOf(nodes);
    this.narrator = narrator;
    this.cluster = new ClusterObserver(this.nodes);
    Load load =
        new Load(
            Marketplace.RATE_PER_SECOND,
            TIMEOUT,
            /* clients= */ 1,
            PIPELINE,
            Marketplace.READ_RATIO,
            /* keyCount= */ 1,
            Marketplace.VALUE_BYTES,
            /* zipf= */ false,
            /* seed= */ 1);
    this.bench =
        Bench.of(
            load,
            new Target(List.of(nodes.getFirst().clusterAddress()), /* cluster= */ true, null, 0));
  }

  /** The settings in which the demo's nodes differ from the defaults. */
  public static List<String> nodeOptions() {
    return List.of(
        "--segments=" + SEGMENTS,
        "--capacity=network=" + NETWORK_BYTES_PER_SECOND,
        "--balance-on=network",
        "--strategy=aggressive",
        "--node-threshold=" + Math.round(100 * PeakChecks.THRESHOLD),
        // The forecaster smooths over a twelfth of this, and the live load is only seconds old.
        "--forecast-horizon=2m",
        "--forecast-interval=15s",
        "--lease=2s",
        "--loops=1");
  }

  /**
   * Runs all steps and reports their checks to the narrator.
   *
   * @throws IOException if a step could not be completed
   */
  public void run() throws IOException, InterruptedException {
    narrator.heading("1. A marketplace on a normal day");
    awaitSpread();

    Marketplace market =
        new Marketplace(
            cluster.primaries(),
            Map.of(
                cluster.id(nodes.getFirst()),
                Traffic.SALE,
                cluster.id(nodes.get(1)),
                Traffic.HOT_SPOT),
            System.currentTimeMillis());
    Shoppers shoppers = startLoad(market);
    importHistory(market);
    OrderWriter orders = new OrderWriter(nodes.getFirst().plainAddress(), ledger);
    try (orders) {
      orders.start();
      narrator.say("Another client writes orders, and remembers which were acknowledged.");
      HotSpotStep.run(cluster, narrator, market, shoppers);
      new PeakStep(cluster, narrator).run(nodes.getFirst().admin(), market, shoppers);
      crash(nodes.getLast());
    }
    narrator.say(orders.summary());
    readBack(nodes.getFirst());
    restart(nodes.getLast());
    readBack(nodes.getLast());
  }

  private void awaitSpread() throws IOException, InterruptedException {
    ClusterObserver.await("the new nodes to get their segments", TIMEOUT, cluster::isSpread);
    for (DemoNode node : nodes) {
      narrator.say(
          "Initial placement: %s (%.8s) leads %d segments."
              .formatted(name(node), cluster.id(node), cluster.segmentsLedBy(node)));
    }
  }

  private Shoppers startLoad(Marketplace market) throws IOException, InterruptedException {
    Shoppers shoppers = new Shoppers(market);
    try {
      bench.fill(market.keys(), TIMEOUT);
    } catch (IOException e) {
      // Writes can time out while other programs take the processors, and these are idempotent.
      narrator.say("Trying once more: " + e.getMessage());
      bench.fill(market.keys(), TIMEOUT);
    }
    bench.start(shoppers);
    narrator.say(
        "Generating %,.0f requests/s to %d shops, one per segment."
            .formatted(shoppers.ratePerSecond(), market.shops().size()));
    narrator.say(
        "Percentages are of a node's network capacity, declared as %.1f MB/s."
            .formatted(NETWORK_BYTES_PER_SECOND / 1e6));
    return shoppers;
  }

  /** Imports at every member, since backups would take minutes to fetch it from the primary. */
  private void importHistory(Marketplace market) throws IOException, InterruptedException {
    long nowMillis = System.currentTimeMillis();
    for (Marketplace.Shop shop : market.shops()) {
      String history =
          Base64.getEncoder().encodeToString(GeneratedHistory.of(market, shop, nowMillis));
      Map<String, String> request =
          Map.of("segment", String.valueOf(shop.segment()), "history", history);
      for (DemoNode node : nodes) {
        // On busy processors a node can miss the admin timeout. Importing twice does no harm.
        ClusterObserver.await(
            name(node) + " to import history",
            TIMEOUT,
            () -> {
              String _ = node.admin().act("history-import", request, null);
              return true;
            });
      }
    }
    narrator.say("Imported %d days of generated load history.".formatted(GeneratedHistory.DAYS));
  }

  private void crash(DemoNode node) throws IOException, InterruptedException {
    narrator.heading("5. A crash");
    int led = cluster.segmentsLedBy(node);
    node.kill();
    narrator.say("Killed %s with kill -9. It led %d segments.".formatted(name(node), led));
    ClusterObserver.await("the failover", TIMEOUT, () -> cluster.segmentsLedBy(node) == 0);
    narrator.say("The other nodes have taken over all of them.");
    int wanted = ledger.acknowledgedCount() + ORDERS_WHILE_DOWN;
    ClusterObserver.await("writes to resume", TIMEOUT, () -> ledger.acknowledgedCount() >= wanted);
  }

  private void restart(DemoNode node) throws IOException, InterruptedException {
    narrator.heading("6. The node returns");
    node.restart();
    narrator.say("Restarting %s on its data.".formatted(name(node)));
    ClusterObserver.await(name(node) + " to catch up", TIMEOUT, cluster::isFullyReplicated);
    narrator.say("It has caught up, and every segment has all its copies again.");
    ClusterObserver.await(
        name(node) + " to lead segments", TIMEOUT, () -> cluster.segmentsLedBy(node) > 0);
    narrator.say(
        "It is taking load again, as primary of %d of the segments so far."
            .formatted(cluster.segmentsLedBy(node)));
  }

  private void readBack(DemoNode node) {
    try (OrderStore store = new OrderStore(node.plainAddress())) {
      Check check = ledger.readBack(store);
      narrator.report(new Check(check.passed(), "through " + name(node) + ", " + check.text()));
    }
  }

  private String name(DemoNode node) {
    return cluster.name(cluster.id(node));
  }

  @Override
  public void close() {
    bench.close();
  }
}
