package io.starling.node.chains;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** How often segments are used together, in either order. Immutable. */
public final class RelatedSegments {
  public static final RelatedSegments NONE = new RelatedSegments(List.of());

  private static final int PARTNERS_MAX = 8;

  /**
   * The share of a segment's commands that a partner needs, so that a minor client cannot pin it.
   */
  private static final double SHARE_MIN = 0.1;

  private final SortedMap<Integer, SortedMap<Integer, Double>> rates = new TreeMap<>();

  public RelatedSegments(List<SegmentPair> pairs) {
    for (SegmentPair pair : pairs) {
      add(pair.first(), pair.second(), pair.perSecond());
      add(pair.second(), pair.first(), pair.perSecond());
    }
  }

  private void add(int segment, int partner, double perSecond) {
    rates.computeIfAbsent(segment, _ -> new TreeMap<>()).merge(partner, perSecond, Double::sum);
  }

  /**
   * The most frequent partners of a segment, in ascending order.
   *
   * @param commandsPerSecond the segment's load from all clients
   */
  public List<Integer> of(int segment, double commandsPerSecond) {
    SortedMap<Integer, Double> partners = rates.get(segment);
    if (partners == null) {
      return List.of();
    }
    return partners.entrySet().stream()
        .filter(partner -> partner.getValue() >= SHARE_MIN * commandsPerSecond)
        .sorted(Comparator.comparingDouble(partner -> -partner.getValue()))
        .limit(PARTNERS_MAX)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}
