package io.starling.node.command.geo;

/** A cell of a grid with 2^bits columns and rows. The scores within a cell are consecutive. */
record GeoCell(long column, long row, int bits) {
  /** The grid whose cells are single scores. */
  static final int BITS_MAX = 26;

  private static final long ROW_BITS = 0x5555_5555_5555_5555L;

  static GeoCell of(GeoPoint point, int bits) {
    return new GeoCell(
        Axis.LONGITUDE.intervalOf(point.longitude(), bits),
        Axis.LATITUDE.intervalOf(point.latitude(), bits),
        bits);
  }

  static GeoCell ofScore(double score) {
    return new GeoCell(
        Long.compress((long) score, ~ROW_BITS), Long.compress((long) score, ROW_BITS), BITS_MAX);
  }

  /** The bits of the column and the row in turn. */
  long firstScore() {
    return (Long.expand(column, ~ROW_BITS) | Long.expand(row, ROW_BITS)) * scoreCount();
  }

  long scoreCount() {
    return 1L << (2 * (BITS_MAX - bits));
  }

  /** A neighbour; the grid wraps around at its edges. */
  GeoCell moved(int east, int north) {
    return new GeoCell(step(column, east), step(row, north), bits);
  }

  private long step(long interval, int by) {
    return by == 0 ? interval : Math.floorMod(interval + by, 1L << bits);
  }

  GeoPoint center() {
    return new GeoPoint(Axis.LONGITUDE.middleOf(column, bits), Axis.LATITUDE.middleOf(row, bits));
  }

  double west() {
    return Axis.LONGITUDE.startOf(column, bits);
  }

  double east() {
    return Axis.LONGITUDE.startOf(column + 1, bits);
  }

  double south() {
    return Axis.LATITUDE.startOf(row, bits);
  }

  double north() {
    return Axis.LATITUDE.startOf(row + 1, bits);
  }
}
