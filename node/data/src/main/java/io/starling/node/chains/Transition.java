package io.starling.node.chains;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Two things that follow each other on a connection. Rates are one-minute moving averages.
 *
 * @param perSecond how often the second follows the first
 * @param firstPerSecond how often anything follows the first
 * @param chancePerSecond how often the second would follow the first in a random order
 */
public record Transition<T>(
    T first, T second, double perSecond, double firstPerSecond, double chancePerSecond) {
  /** The transition with this {@link #share} and {@link #chance}. */
  public static <T> Transition<T> ofShares(
      T first, T second, double perSecond, double share, double chance) {
    return new Transition<>(
        first, second, perSecond, perSecond / share, chance * perSecond / share);
  }

  /** The fraction of the first's occurrences that the second follows. */
  public double share() {
    return perSecond / firstPerSecond;
  }

  /** The share that a random order would give. */
  public double chance() {
    return chancePerSecond / firstPerSecond;
  }

  /** Adds up what several loops or nodes saw, and returns the most frequent ones in order. */
  public static <T> List<Transition<T>> merge(Stream<Transition<T>> parts, int limit) {
    Map<List<T>, Transition<T>> sums = new LinkedHashMap<>();
    parts.forEachOrdered(
        part -> sums.merge(List.of(part.first, part.second), part, Transition::plus));
    return sums.values().stream()
        .sorted(Comparator.comparingDouble(each -> -each.perSecond))
        .limit(limit)
        .toList();
  }

  private Transition<T> plus(Transition<T> other) {
    return new Transition<>(
        first,
        second,
        perSecond + other.perSecond,
        firstPerSecond + other.firstPerSecond,
        chancePerSecond + other.chancePerSecond);
  }
}
