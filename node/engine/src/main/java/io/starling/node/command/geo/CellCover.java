package io.starling.node.command.geo;

import java.util.Arrays;
import java.util.List;

/**
 * Chooses the cells that a search reads: the center's and up to eight around it. Their size and
 * order are those of Redis, because clients see them in unsorted results and with ANY.
 */
final class CellCover {
  private static final double HALF_EQUATOR_METERS = 20037726.37;

  /** Beyond each of these, cells are so narrow that the next larger size is taken. */
  private static final double[] POLAR_LATITUDES = {66, 80};

  /** Steps east and north. */
  private static final int[][] NEIGHBOURS = {
    {0, 0}, {0, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, -1}, {-1, -1}
  };

  private final double west;
  private final double east;
  private final double south;
  private final double north;

  private CellCover(GeoPoint center, SearchArea area) {
    double height = Math.toDegrees(area.halfHeightMeters() / GeoPoint.EARTH_RADIUS_METERS);
    double narrowing = StrictMath.cos(Math.toRadians(Math.abs(center.latitude()) + height));
    double width =
        Math.toDegrees(area.halfWidthMeters() / GeoPoint.EARTH_RADIUS_METERS / narrowing);
    west = center.longitude() - width;
    east = center.longitude() + width;
    south = center.latitude() - height;
    north = center.latitude() + height;
  }

  static List<GeoCell> of(GeoPoint center, SearchArea area) {
    CellCover bounds = new CellCover(center, area);
    GeoCell cell = GeoCell.of(center, gridBits(area.reachMeters(), center.latitude()));
    GeoCell middle =
        cell.bits() > 1 && bounds.exceedsNeighbours(cell)
            ? GeoCell.of(center, cell.bits() - 1)
            : cell;
    return Arrays.stream(NEIGHBOURS)
        .filter(step -> middle.bits() == 1 || !bounds.endsBefore(middle, step[0], step[1]))
        .map(step -> middle.moved(step[0], step[1]))
        .distinct()
        .toList();
  }

  /** The finest grid whose cells are at least twice as wide as the reach, at the equator. */
  private static int gridBits(double reachMeters, double latitude) {
    int bits = Math.getExponent(HALF_EQUATOR_METERS / reachMeters);
    for (double polar : POLAR_LATITUDES) {
      if (Math.abs(latitude) > polar) {
        bits--;
      }
    }
    return Math.clamp(bits, 1, GeoCell.BITS_MAX);
  }

  private boolean exceedsNeighbours(GeoCell cell) {
    return north > cell.moved(0, 1).north()
        || south < cell.moved(0, -1).south()
        || east > cell.moved(1, 0).east()
        || west < cell.moved(-1, 0).west();
  }

  /** Whether the area does not leave the cell in the direction of this neighbour. */
  private boolean endsBefore(GeoCell cell, int stepEast, int stepNorth) {
    return (stepNorth > 0 && north < cell.north())
        || (stepNorth < 0 && south > cell.south())
        || (stepEast > 0 && east < cell.east())
        || (stepEast < 0 && west > cell.west());
  }
}
