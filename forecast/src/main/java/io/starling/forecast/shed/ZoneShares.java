package io.starling.forecast.shed;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The fair number of copies of each node. Zones share the copies by their size, as far as that
 * leaves every segment in as many zones as possible. Nodes share those of their zone by their size.
 */
final class ZoneShares {
  private static final int BISECTIONS = 64;

  /** Zones get multiples of its inverse, so that a whole number of copies stays whole. */
  private static final double PRECISION = 1e6;

  private record Zone(double size, int nodes) {
    Zone plus(Zone other) {
      return new Zone(size + other.size, nodes + other.nodes);
    }
  }

  private final TreeMap<String, Zone> zones = new TreeMap<>();
  private final int segments;
  private final int replicas;
  private final double copiesPerSize;

  /**
   * @param copies of all segments together
   */
  ZoneShares(SortedMap<?, Site> sites, int segments, int replicas, long copies) {
    this.segments = segments;
    this.replicas = replicas;
    sites.values().forEach(site -> zones.merge(site.zone(), new Zone(site.size(), 1), Zone::plus));
    double low = 0;
    double high = copies / zones.values().stream().mapToDouble(Zone::size).min().orElse(1);
    for (int i = 0; i < BISECTIONS; i++) {
      double middle = (low + high) / 2;
      if (zones.values().stream().mapToDouble(zone -> copiesOf(zone, middle)).sum() < copies) {
        low = middle;
      } else {
        high = middle;
      }
    }
    this.copiesPerSize = high;
  }

  /** The share of one of the sites. */
  double copiesOf(Site site) {
    Zone zone = zones.getOrDefault(site.zone(), new Zone(site.size(), 1));
    double ofZone = Math.rint(copiesOf(zone, copiesPerSize) * PRECISION) / PRECISION;
    return Math.min(segments, site.size() / zone.size * ofZone);
  }

  private double copiesOf(Zone zone, double perSize) {
    double least = zones.size() <= replicas ? segments : 0;
    double most = (double) segments * Math.clamp(replicas - zones.size() + 1, 1, zone.nodes);
    return Math.clamp(perSize * zone.size, least, most);
  }
}
