package io.starling.node.command.geo;

import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Doubles;
import io.starling.node.command.argument.RefusedException;

/**
 * A circle or box around the center of a search.
 *
 * @param halfWidthMeters of a circle, its radius
 * @param unitMeters the unit in which the client gave it, and gets distances
 */
record SearchArea(
    boolean isBox, double halfWidthMeters, double halfHeightMeters, double unitMeters) {
  static SearchArea readCircle(ArgumentReader reader) {
    double radius = Doubles.parse(reader.next(), "need numeric radius");
    if (radius < 0) {
      throw new RefusedException("radius cannot be negative");
    }
    double unit = GeoText.readUnit(reader);
    return new SearchArea(false, radius * unit, radius * unit, unit);
  }

  static SearchArea readBox(ArgumentReader reader) {
    double width = Doubles.parse(reader.next(), "need numeric width");
    double height = Doubles.parse(reader.next(), "need numeric height");
    if (width < 0 || height < 0) {
      throw new RefusedException("height or width cannot be negative");
    }
    double unit = GeoText.readUnit(reader);
    return new SearchArea(true, width * unit / 2, height * unit / 2, unit);
  }

  /** From the center to the farthest point. */
  double reachMeters() {
    return isBox ? StrictMath.hypot(halfWidthMeters, halfHeightMeters) : halfWidthMeters;
  }

  /** The point's distance from the center, in the client's unit; NaN if it is outside. */
  double distanceWithin(GeoPoint center, GeoPoint point) {
    if (isBox) {
      GeoPoint corner = new GeoPoint(center.longitude(), point.latitude());
      if (corner.metersTo(center) > halfHeightMeters || point.metersTo(corner) > halfWidthMeters) {
        return Double.NaN;
      }
    }
    double meters = center.metersTo(point);
    return isBox || meters <= halfWidthMeters ? meters / unitMeters : Double.NaN;
  }
}
