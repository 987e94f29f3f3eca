package io.starling.node.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The generated load: one shop per segment, with skewed popularity and a daily cycle.
 *
 * <p>Every node starts with the same total load, so only a peak gives the balancer a reason to act.
 * The cycle has its maximum at the start, so the demo behaves alike at any time of day. Immutable.
 */
final class Marketplace {
  static final int RATE_PER_SECOND = 900;
  static final int VALUE_BYTES = 4_096;
  static final double READ_RATIO = 0.99;

  /** High enough that the busy node needs both peers; with one it would stop at the threshold. */
  static final int PEAK_FACTOR = 8;

  private static final int ITEMS = 8;
  private static final int PEAK_SHOPS = 15;

  /** The share of their node's normal load that the shops of a peak have. */
  private static final double PEAK_SHARE = 0.75;

  /** The trending item's share of its shop. Above one half, the balancer treats it as a hot key. */
  private static final double TRENDING_SHARE = 0.4;

  private final List<Shop> shops = new ArrayList<>();
  private final Shop trending;
  private final long startMillis;

  /**
   * A group of keys with one hash tag.
   *
   * @param share of the normal load of the cluster
   * @param peak during which its load rises, if any
   */
  record Shop(int id, int segment, double share, @Nullable Traffic peak) {
    byte[] key(int item) {
      return itemKey(id, item);
    }
  }

  /**
   * @param primaries the node that leads each segment
   * @param peaks the peak whose shops a node leads, by node
   */
  Marketplace(List<String> primaries, Map<String, Traffic> peaks, long startMillis) {
    this.startMillis = startMillis;
    SegmentLayout layout = new SegmentLayout(primaries.size());
    List<String> nodes = primaries.stream().distinct().toList();
    for (String node : nodes) {
      List<Integer> led =
          IntStream.range(0, primaries.size())
              .filter(segment -> primaries.get(segment).equals(node))
              .boxed()
              .toList();
      double share = 1.0 / nodes.size();
      Traffic peak = peaks.get(node);
      if (peak != null) {
        for (int segment : led.subList(0, PEAK_SHOPS)) {
          shops.add(
              new Shop(shopIn(layout, segment), segment, share * PEAK_SHARE / PEAK_SHOPS, peak));
        }
        addSkewed(layout, led.subList(PEAK_SHOPS, led.size()), share * (1 - PEAK_SHARE));
      } else {
        addSkewed(layout, led, share);
      }
    }
    this.trending = shopsOf(Traffic.SALE).getFirst();
  }

  private void addSkewed(SegmentLayout layout, List<Integer> segments, double share) {
    double[] weights =
        new SplittableRandom(segments.getFirst())
            .doubles(segments.size())
            .map(x -> Math.pow(10, x))
            .toArray();
    double sum = Arrays.stream(weights).sum();
    for (int i = 0; i < weights.length; i++) {
      int segment = segments.get(i);
      shops.add(new Shop(shopIn(layout, segment), segment, share * weights[i] / sum, null));
    }
  }

  private static int shopIn(SegmentLayout layout, int segment) {
    return IntStream.range(1, Integer.MAX_VALUE)
        .filter(id -> layout.segmentOfKey(itemKey(id, 1)) == segment)
        .findFirst()
        .orElseThrow();
  }

  private static byte[] itemKey(int shop, int item) {
    return ("shop:{" + shop + "}:item:" + item).getBytes(UTF_8);
  }

  List<Shop> shops() {
    return List.copyOf(shops);
  }

  List<Shop> shopsOf(Traffic peak) {
    return shops.stream().filter(shop -> shop.peak() == peak).toList();
  }

  List<byte[]> keys() {
    List<byte[]> keys = new ArrayList<>(List.of(trendingKey()));
    for (int item = 1; item <= ITEMS; item++) {
      for (Shop shop : shops) {
        keys.add(shop.key(item));
      }
    }
    return keys;
  }

  private byte[] trendingKey() {
    return ("shop:{" + trending.id() + "}:deal-of-the-day").getBytes(UTF_8);
  }

  /** Requests per second to all shops. */
  double rate(long atMillis, Traffic traffic) {
    double angle = 2 * Math.PI * (atMillis - startMillis) / Duration.ofDays(1).toMillis();
    return RATE_PER_SECOND
        * totalWeight(traffic)
        * (0.73 + 0.33 * Math.cos(angle) - 0.06 * Math.cos(2 * angle));
  }

  byte[] drawKey(SplittableRandom random, Traffic traffic) {
    Shop shop = drawShop(random, traffic);
    if (traffic == Traffic.SALE && shop.equals(trending) && random.nextDouble() < TRENDING_SHARE) {
      return trendingKey();
    }
    // A log-uniform rank approximates Zipf's law.
    return shop.key((int) Math.pow(ITEMS + 1, random.nextDouble()));
  }

  private Shop drawShop(SplittableRandom random, Traffic traffic) {
    double remaining = random.nextDouble(totalWeight(traffic));
    for (Shop shop : shops) {
      remaining -= weight(shop, traffic);
      if (remaining < 0) {
        return shop;
      }
    }
    return shops.getLast();
  }

  private double totalWeight(Traffic traffic) {
    return traffic == Traffic.NORMAL ? 1 : 1 + (PEAK_FACTOR - 1) * PEAK_SHOPS * trending.share();
  }

  private static double weight(Shop shop, Traffic traffic) {
    return shop.share() * (shop.peak() == traffic ? PEAK_FACTOR : 1);
  }
}
