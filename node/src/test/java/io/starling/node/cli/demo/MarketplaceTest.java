package io.starling.node.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MarketplaceTest {
  private static final long NOW = 1_800_000_123_456L;
  private static final int DRAWS = 30_000;
  private final Marketplace market =
      new Marketplace(
          IntStream.range(0, Demo.SEGMENTS).mapToObj(segment -> "n" + segment % 3).toList(),
          Map.of("n0", Traffic.SALE, "n1", Traffic.HOT_SPOT),
          NOW);

  @Test
  void normalLoadIsEvenAcrossNodes() {
    assertArrayEquals(new double[] {0.2, 0.2, 0.2}, utilisation(Traffic.NORMAL), 0.02);
  }

  @Test
  void withoutMovesTheSaleSaturatesOneNode() {
    assertArrayEquals(new double[] {1.28, 0.2, 0.2}, utilisation(Traffic.SALE), 0.02);
  }

  @Test
  void withoutMovesTheHotSpotSaturatesAnother() {
    assertArrayEquals(new double[] {0.2, 1.28, 0.2}, utilisation(Traffic.HOT_SPOT), 0.02);
  }

  @Test
  void theHistoryCoversAWeekAndEndsAtTheLiveRate() {
    Marketplace.Shop shop = market.shops().getFirst();
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    long first = HistoryCodec.merge(history, GeneratedHistory.of(market, shop, NOW), NOW);
    assertEquals(7, Duration.ofMillis(NOW - first).toDays());
    double live = market.rate(NOW, Traffic.NORMAL) * shop.share() * Marketplace.VALUE_BYTES;
    assertEquals(
        live,
        history.perSecond(
            Resolution.HOUR, SegmentQuantity.BYTES_OUT, Resolution.HOUR.cellAt(NOW) - 1),
        0.1 * live);
  }

  private double[] utilisation(Traffic traffic) {
    SegmentLayout layout = new SegmentLayout(Demo.SEGMENTS);
    SplittableRandom random = new SplittableRandom(1);
    Set<String> stored =
        market.keys().stream().map(key -> new String(key, UTF_8)).collect(Collectors.toSet());
    double[] byNode = new double[3];
    for (int i = 0; i < DRAWS; i++) {
      byte[] key = market.drawKey(random, traffic);
      assertTrue(stored.contains(new String(key, UTF_8)));
      byNode[layout.segmentOfKey(key) % 3] +=
          market.rate(NOW, traffic)
              / DRAWS
              * Marketplace.VALUE_BYTES
              / Demo.NETWORK_BYTES_PER_SECOND;
    }
    return byNode;
  }
}
