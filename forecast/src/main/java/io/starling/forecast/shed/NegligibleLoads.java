package io.starling.forecast.shed;

import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the segments that are too small to be worth a move for overload. Size alone cannot tell,
 * since a node may be overloaded by a thousand equal segments.
 */
public final class NegligibleLoads {
  /** The smallest segments are negligible as long as they carry at most this share together. */
  private static final double SHARE = 0.1;

  private NegligibleLoads() {}

  /** The negligible ones, given each segment's share of its node's load. */
  public static SortedSet<Integer> among(SortedMap<Integer, Double> shares) {
    double least = smallestThatCounts(shares.values());
    TreeSet<Integer> negligible = new TreeSet<>();
    shares.forEach((segment, share) -> {
      if (share < least) {
        negligible.add(segment);
      }
    });
    return negligible;
  }

  static double smallestThatCounts(Collection<Double> shares) {
    double sum = 0;
    for (double share : shares.stream().sorted().toList()) {
      sum += share;
      if (sum > SHARE) {
        return share;
      }
    }
    return Double.POSITIVE_INFINITY;
  }
}
