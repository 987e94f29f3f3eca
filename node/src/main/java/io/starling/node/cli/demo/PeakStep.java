package io.starling.node.cli.demo;

import io.starling.node.admin.AdminClient;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Announces a sale, watches the controllers prepare for it, and measures the sale itself. */
final class PeakStep {
  /** With the steps before, this outlasts the balancer's 40 s wait after filling a node. */
  private static final Duration NOTICE = Duration.ofSeconds(20);

  private static final Duration SALE = Duration.ofSeconds(30);
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);

  /** Reported rates are smoothed, and take about this long to follow a jump. */
  private static final Duration SETTLING = Duration.ofSeconds(15);

  /** An event multiplies the recent load, in which the hot spot must have faded. */
  private static final Duration CALM = Duration.ofSeconds(20);

  private final ClusterObserver cluster;
  private final Narrator narrator;

  PeakStep(ClusterObserver cluster, Narrator narrator) {
    this.cluster = cluster;
    this.narrator = narrator;
  }

  void run(AdminClient admin, Marketplace market, Shoppers shoppers)
      throws IOException, InterruptedException {
    Thread.sleep(CALM);
    narrator.say("Measured:  " + cluster.measured().text());
    narrator.heading("3. An announced peak");
    MoveWatch moves = new MoveWatch(cluster, narrator, "forecast");
    long saleMillis = System.currentTimeMillis() + NOTICE.toMillis();
    long saleNanos = System.nanoTime() + NOTICE.toNanos();
    announce(admin, market.shopsOf(Traffic.SALE), saleMillis);
    ClusterObserver.await(
        "the cluster's status",
        NOTICE.multipliedBy(2),
        () -> {
          int _ = moves.report();
          return System.nanoTime() - saleNanos >= 0;
        });
    Utilisation normal = cluster.measured();
    narrator.say("Forecast:  " + cluster.forecast().text());
    narrator.report(PeakChecks.movedAhead(moves.report()));

    narrator.heading("4. The peak");
    shoppers.setTraffic(Traffic.SALE);
    narrator.say("The sale begins: %,.0f requests/s.".formatted(shoppers.ratePerSecond()));
    Utilisation peak = measureSale();
    cluster
        .trendingKey()
        .ifPresent(key ->
            narrator.say(
                "Trending key: %s, %.0f reads/s.".formatted(key.key(), key.readsPerSecond())));
    shoppers.setTraffic(Traffic.NORMAL);
    narrator.report(PeakChecks.absorbed(normal, peak));
  }

  private void announce(AdminClient admin, List<Marketplace.Shop> shops, long fromMillis)
      throws IOException {
    SegmentLayout layout = new SegmentLayout(Demo.SEGMENTS);
    for (Marketplace.Shop shop : shops) {
      String _ =
          admin.act(
              "event-add",
              Map.of(
                  "name", "sale-shop-" + shop.id(),
                  "from", String.valueOf(fromMillis),
                  "to", String.valueOf(fromMillis + SALE.toMillis()),
                  "factor", String.valueOf(Marketplace.PEAK_FACTOR),
                  "first-slot", String.valueOf(layout.firstSlot(shop.segment())),
                  "last-slot", String.valueOf(layout.lastSlot(shop.segment()))),
              null);
    }
    narrator.say(
        "Announced a sale in %d s: %d times the load on %d shops, chosen from node 1."
            .formatted(NOTICE.toSeconds(), Marketplace.PEAK_FACTOR, shops.size()));
  }

  private Utilisation measureSale() throws IOException, InterruptedException {
    Thread.sleep(SETTLING);
    List<Utilisation> samples = new ArrayList<>();
    while (samples.size() < SALE.minus(SETTLING).dividedBy(SAMPLE_INTERVAL)) {
      Thread.sleep(SAMPLE_INTERVAL);
      samples.add(cluster.measured());
      narrator.say("Measured:  " + samples.getLast().text());
    }
    return Utilisation.meanOf(samples);
  }
}
