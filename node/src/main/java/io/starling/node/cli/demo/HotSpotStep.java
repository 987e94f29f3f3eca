package io.starling.node.cli.demo;

import java.io.IOException;
import java.time.Duration;

/** Overloads one node without warning, and watches the controllers relieve it. */
final class HotSpotStep {
  /** Long enough for the smoothed rates in the status to show the load after the moves. */
  private static final Duration LENGTH = Duration.ofSeconds(20);

  private HotSpotStep() {}

  static void run(ClusterObserver cluster, Narrator narrator, Marketplace market, Shoppers shoppers)
      throws IOException, InterruptedException {
    narrator.heading("2. A hot spot that nobody announced");
    MoveWatch moves = new MoveWatch(cluster, narrator, "load");
    long endNanos = System.nanoTime() + LENGTH.toNanos();
    shoppers.setTraffic(Traffic.HOT_SPOT);
    narrator.say(
        "%d shops of node 2 get %d times their load, more than its capacity: %,.0f requests/s."
            .formatted(
                market.shopsOf(Traffic.HOT_SPOT).size(),
                Marketplace.PEAK_FACTOR,
                shoppers.ratePerSecond()));
    narrator.say("The demo orders no moves. Waiting for the nodes to decide.");
    ClusterObserver.await(
        "the cluster's status",
        LENGTH.multipliedBy(3),
        () -> {
          int _ = moves.report();
          return System.nanoTime() - endNanos >= 0;
        });
    Utilisation peak = cluster.measured();
    shoppers.setTraffic(Traffic.NORMAL);
    narrator.say("Measured:  " + peak.text());
    narrator.report(PeakChecks.relieved(moves.report(), peak));
    narrator.say("The hot spot is over.");
  }
}
