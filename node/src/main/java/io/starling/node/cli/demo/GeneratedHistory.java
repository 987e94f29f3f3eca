package io.starling.node.cli.demo;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * A shop's past: the daily cycle with noise. Unlike an imported request log it includes bytes,
 * which the network forecast needs.
 */
final class GeneratedHistory {
  static final int DAYS = 7;

  /** As in {@code history import}, so that what a node measures replaces what was generated. */
  private static final double WEIGHT = 0.001;

  private GeneratedHistory() {}

  /** The encoded history up to the last whole minute. */
  static byte[] of(Marketplace market, Marketplace.Shop shop, long nowMillis) {
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    // All shops share this noise; independent noise would cancel out in the cluster's chart.
    SplittableRandom shared = new SplittableRandom(0);
    SplittableRandom own = new SplittableRandom(shop.id());
    long minutesFrom =
        nowMillis - Duration.ofMinutes(Resolution.MINUTE.cells()).plusHours(1).toMillis();
    long end = Resolution.MINUTE.startMillis(Resolution.MINUTE.cellAt(nowMillis));
    long at = Resolution.HOUR.startMillis(Resolution.HOUR.cellAt(nowMillis) - 24 * DAYS);
    double drift = 0;
    while (at < end) {
      int seconds = (at < minutesFrom ? Resolution.HOUR : Resolution.MINUTE).stepSeconds();
      drift = 0.9 * drift + shared.nextDouble(-0.02, 0.02);
      double rate =
          market.rate(at + 500L * seconds, Traffic.NORMAL)
              * shop.share()
              * (1 + drift + own.nextDouble(-0.05, 0.05));
      at += 1_000L * seconds;
      history.add(sample(rate, WEIGHT * seconds), at);
    }
    return HistoryCodec.encode(history, 0);
  }

  private static Sample<SegmentQuantity> sample(double rate, double seconds) {
    double reads = rate * seconds * Marketplace.READ_RATIO;
    double writes = rate * seconds - reads;
    return new Sample<SegmentQuantity>()
        .of(seconds)
        .with(SegmentQuantity.READS, reads)
        .with(SegmentQuantity.WRITES, writes)
        .with(SegmentQuantity.BYTES_OUT, reads * Marketplace.VALUE_BYTES)
        .with(SegmentQuantity.BYTES_IN, writes * Marketplace.VALUE_BYTES);
  }
}
