package io.starling.node.command.geo;

/** A coordinate from {@code -limit} to {@code limit} degrees, cut into 2^bits intervals. */
record Axis(double limit) {
  static final Axis LONGITUDE = new Axis(180);

  /** As far as the Web Mercator projection reaches. */
  static final Axis LATITUDE = new Axis(85.05112878);

  /** The latitude of standard geohash strings. */
  static final Axis FULL_LATITUDE = new Axis(90);

  boolean contains(double degrees) {
    return Math.abs(degrees) <= limit;
  }

  /** The upper limit itself gives 2^bits, as it does in Redis. */
  long intervalOf(double degrees, int bits) {
    return (long) Math.scalb((degrees + limit) / (2 * limit), bits);
  }

  double startOf(long interval, int bits) {
    return Math.scalb((double) interval, -bits) * (2 * limit) - limit;
  }

  double middleOf(long interval, int bits) {
    return Math.clamp((startOf(interval, bits) + startOf(interval + 1, bits)) / 2, -limit, limit);
  }
}
