package io.starling.node.cli.demo;

import io.starling.node.admin.AdminClient;
import io.starling.node.cli.demo.ClusterObserver.Decision;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Announces a sale, watches the controllers prepare for it, and measures the sale itself. */
final class PeakStep {
  /** With the baseline measurement, this outlasts the balancer's 40 s wait after filling a node. */
  private static final Duration NOTICE = Duration.ofSeconds(45);

  private static final Duration SALE = Duration.ofSeconds(30);
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);

  /** Reported rates are smoothed, and take about this long to follow a jump. */
  private static final Duration SETTLING = Duration.ofSeconds(15);

  private final ClusterObserver cluster;
  private final Narrator narrator;
  private final Set<Integer> reportedMoves = new TreeSet<>();
  private final Set<String> reportedReasons = new TreeSet<>();
  private boolean reportedOverload;

  PeakStep(ClusterObserver cluster, Narrator narrator) {
    this.cluster = cluster;
    this.narrator = narrator;
  }

  void run(AdminClient admin, Marketplace market, Shoppers shoppers)
      throws IOException, InterruptedException {
    Thread.sleep(SETTLING);
    narrator.say("Measured:  " + cluster.measured().text());
    narrator.heading("2. An announced peak");
    List<String> before = cluster.primaries();
    long saleMillis = System.currentTimeMillis() + NOTICE.toMillis();
    long saleNanos = System.nanoTime() + NOTICE.toNanos();
    announce(admin, market.saleShops(), saleMillis);
    ClusterObserver.await(
        "the cluster's status",
        NOTICE.multipliedBy(2),
        () -> {
          reportOverload();
          reportMoves(before);
          return System.nanoTime() - saleNanos >= 0;
        });
    Utilisation normal = cluster.measured();
    narrator.say("Forecast:  " + cluster.forecast().text());
    narrator.report(PeakChecks.movedAhead(movesSince(before, cluster.primaries()).size()));

    narrator.heading("3. The peak");
    shoppers.setSale(true);
    narrator.say("The sale begins: %,.0f requests/s.".formatted(shoppers.ratePerSecond()));
    Utilisation peak = measureSale();
    cluster
        .trendingKey()
        .ifPresent(
            key ->
                narrator.say(
                    "Trending key: %s, %.0f reads/s.".formatted(key.key(), key.readsPerSecond())));
    shoppers.setSale(false);
    narrator.report(PeakChecks.absorbed(normal, peak));
  }

  private void announce(AdminClient admin, List<Marketplace.Shop> shops, long fromMillis)
      throws IOException {
    SegmentLayout layout = new SegmentLayout(Demo.SEGMENTS);
    for (Marketplace.Shop shop : shops) {
      String unused =
          admin.act(
              "event-add",
              Map.of(
                  "name", "sale-shop-" + shop.id(),
                  "from", String.valueOf(fromMillis),
                  "to", String.valueOf(fromMillis + SALE.toMillis()),
                  "factor", String.valueOf(Marketplace.SALE_FACTOR),
                  "first-slot", String.valueOf(layout.firstSlot(shop.segment())),
                  "last-slot", String.valueOf(layout.lastSlot(shop.segment()))),
              null);
    }
    narrator.say(
        "Announced a sale in %d s: %d times the load on %d shops, chosen from node 1."
            .formatted(NOTICE.toSeconds(), Marketplace.SALE_FACTOR, shops.size()));
    narrator.say("The demo orders no moves. Waiting for the nodes to decide.");
  }

  private void reportOverload() throws IOException {
    if (!reportedOverload) {
      Utilisation forecast = cluster.forecast();
      reportedOverload = forecast.max() > PeakChecks.THRESHOLD;
      if (reportedOverload) {
        narrator.say("Forecast:  " + forecast.text() + "   if nothing moves");
      }
    }
  }

  private void reportMoves(List<String> before) throws IOException {
    List<String> now = cluster.primaries();
    for (Decision move : movesSince(before, now)) {
      if (reportedReasons.add(move.reason())) {
        narrator.say("Decision:  " + move.reason());
      }
      if (reportedMoves.add(move.segment())) {
        narrator.say(
            "Moved:     primary of segment %d, from %s to %s"
                .formatted(
                    move.segment(),
                    cluster.name(move.node()),
                    cluster.name(now.get(move.segment()))));
      }
    }
  }

  private List<Decision> movesSince(List<String> before, List<String> now) throws IOException {
    return now.equals(before)
        ? List.of()
        : PeakChecks.forecastMoves(cluster.decisions(), before, now);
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
