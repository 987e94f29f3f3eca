package io.starling.node.command.geo;

import io.starling.node.command.zset.SortedSetValue;
import org.jspecify.annotations.Nullable;

/** A position in degrees. Distances use {@link StrictMath}, so every node gives the same. */
record GeoPoint(double longitude, double latitude) {
  /** The sphere that Redis measures on. */
  static final double EARTH_RADIUS_METERS = 6372797.560856;

  private static final String BASE_32 = "0123456789bcdefghjkmnpqrstuvwxyz";
  private static final int BITS_PER_CHARACTER = 5;

  /** Null if it is not a member. */
  static @Nullable GeoPoint of(SortedSetValue set, byte[] member) {
    double score = set.score(member);
    return Double.isNaN(score) ? null : GeoCell.ofScore(score).center();
  }

  /** The great-circle distance, by the haversine formula. */
  double metersTo(GeoPoint other) {
    double from = Math.toRadians(latitude);
    double to = Math.toRadians(other.latitude);
    double across =
        StrictMath.sin((Math.toRadians(other.longitude) - Math.toRadians(longitude)) / 2);
    if (across == 0) {
      return EARTH_RADIUS_METERS * Math.abs(to - from);
    }
    double along = StrictMath.sin((to - from) / 2);
    double haversine = along * along + StrictMath.cos(from) * StrictMath.cos(to) * across * across;
    return 2 * EARTH_RADIUS_METERS * StrictMath.asin(Math.sqrt(Math.min(1, haversine)));
  }

  /** Ten characters of the standard geohash, and a zero. */
  String geohash() {
    int bits = GeoCell.BITS_MAX;
    long hash =
        new GeoCell(
                Axis.LONGITUDE.intervalOf(longitude, bits),
                Axis.FULL_LATITUDE.intervalOf(latitude, bits),
                bits)
            .firstScore();
    StringBuilder text = new StringBuilder();
    for (int shift = 2 * bits - BITS_PER_CHARACTER; shift >= 0; shift -= BITS_PER_CHARACTER) {
      text.append(BASE_32.charAt((int) ((hash >>> shift) % BASE_32.length())));
    }
    return text.append('0').toString();
  }
}
