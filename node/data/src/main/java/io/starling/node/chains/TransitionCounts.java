package io.starling.node.chains;

import com.dynatrace.hash4j.hashing.Hashing;
import io.starling.node.sketch.FrequentItems;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ordered pairs that are clearly more frequent than chance, in fixed memory.
 *
 * <p>Chance is the higher of two estimates. One is the product of the two items' frequencies. On
 * its own it would relate the favourite items of any client that differs from the other clients.
 * The other is a control sample, which pairs an item with one from a random distance earlier on the
 * same connection.
 *
 * <p>Pairs are never overcounted, and hash collisions only raise the other counts. Lack of space
 * can therefore hide a pair, but not invent one.
 *
 * @param <T> an item whose hash code is the same in every run
 */
final class TransitionCounts<T> {
  private static final double DECAY_PER_SECOND = 1.0 / 60;
  private static final int BUCKETS = 4096;
  private static final double SHARE_MIN = 0.2;
  private static final double STANDARD_DEVIATIONS_MIN = 5;

  /** Odds, because no probability is three times that of an item with half of the traffic. */
  private static final double ODDS_RATIO_MIN = 3;

  /** Smaller counts become zero before they decay to slow subnormal numbers. */
  private static final double NEGLIGIBLE = 1e-6;

  private final FrequentItems<Pair<T>> pairs = new FrequentItems<>(DECAY_PER_SECOND);
  private final double[] asFirst = new double[BUCKETS];
  private final double[] asSecond = new double[BUCKETS];
  private final double[] controls = new double[BUCKETS];
  private final double ratePerSample;
  private double total;

  private record Pair<T>(T first, T second) {}

  TransitionCounts(double eventsPerSample) {
    this.ratePerSample = eventsPerSample * DECAY_PER_SECOND;
  }

  /**
   * Counts a sample.
   *
   * @param earlier the second item of the connection's previous sample, if it had one
   */
  void add(T first, T second, @Nullable T earlier) {
    total++;
    asFirst[bucket(first.hashCode())]++;
    asSecond[bucket(second.hashCode())]++;
    if (!first.equals(second)) {
      pairs.add(hash(first, second), new Pair<>(first, second));
    }
    if (earlier != null) {
      controls[bucket(hash(earlier, second))]++;
    }
  }

  /** Returns the significant pairs of different items, and ages all counts by one second. */
  List<Transition<T>> endSecond() {
    if (total == 0) {
      return List.of();
    }
    List<Transition<T>> found = new ArrayList<>();
    pairs.forEach((hash, pair, count, usual) -> {
      double firsts = asFirst[bucket(pair.first().hashCode())];
      double seconds = asSecond[bucket(pair.second().hashCode())];
      double chance = Math.max(firsts * seconds / total, controls[bucket(hash)]);
      if (isSignificant(count, chance, Math.min(firsts, seconds))) {
        found.add(
            new Transition<>(
                pair.first(),
                pair.second(),
                count * ratePerSample,
                firsts * ratePerSample,
                chance * ratePerSample));
      }
    });
    pairs.letSecondPass();
    total = decayed(total);
    decay(asFirst);
    decay(asSecond);
    decay(controls);
    return List.copyOf(found);
  }

  /**
   * @param possible the count of the rarer item, which the pair cannot exceed
   */
  private static boolean isSignificant(double count, double chance, double possible) {
    return count >= SHARE_MIN * possible
        && count - chance > STANDARD_DEVIATIONS_MIN * Math.sqrt(count + chance)
        && count * (possible - chance) >= ODDS_RATIO_MIN * chance * (possible - count);
  }

  private static void decay(double[] counts) {
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] != 0) {
        counts[i] = decayed(counts[i]);
      }
    }
  }

  private static double decayed(double count) {
    return count < NEGLIGIBLE ? 0 : count * (1 - DECAY_PER_SECOND);
  }

  private long hash(T first, T second) {
    return Hashing.xxh3_64().hashIntIntToLong(first.hashCode(), second.hashCode());
  }

  private static int bucket(long hash) {
    return (int) hash & (BUCKETS - 1);
  }
}
