package io.starling.node.load;

/**
 * Demand for a segment at this node, a second; the parts are those of {@link DemandCount}. Values
 * can be added and scaled, which is all that smoothing needs.
 */
public record Demand(
    double reads,
    double writes,
    double appends,
    double turnedAway,
    double bytesIn,
    double bytesOut,
    double bytesWritten,
    ExtraWork extra) {
  /** No demand. */
  public static final Demand NONE = new Demand(0, 0, 0, 0, 0, 0, 0);

  /** Below one thing in about a day nothing is left of a smoothed value. */
  private static final double NEGLIGIBLE = 1e-5;

  /** A demand of plain commands. */
  public Demand(
      double reads,
      double writes,
      double appends,
      double turnedAway,
      double bytesIn,
      double bytesOut,
      double bytesWritten) {
    this(reads, writes, appends, turnedAway, bytesIn, bytesOut, bytesWritten, ExtraWork.NONE);
  }

  static Demand of(DemandCount count, double coordinatedSeconds, double seconds) {
    return new Demand(
        count.reads() / seconds,
        count.writes() / seconds,
        count.appends() / seconds,
        count.turnedAway() / seconds,
        count.bytesIn() / seconds,
        count.bytesOut() / seconds,
        count.bytesWritten() / seconds,
        new ExtraWork(count.extraEntries(), count.evaluatedNanos() / 1e9, coordinatedSeconds)
            .times(1 / seconds));
  }

  Demand with(ExtraWork work) {
    return new Demand(reads, writes, appends, turnedAway, bytesIn, bytesOut, bytesWritten, work);
  }

  /** Commands a second, served or turned away; appends are not commands. */
  public double commands() {
    return reads + writes + turnedAway;
  }

  /** Bytes a second over the network, in both directions. */
  public double networkBytes() {
    return bytesIn + bytesOut;
  }

  /** So many times this demand. */
  public Demand times(double factor) {
    return new Demand(
        factor * reads,
        factor * writes,
        factor * appends,
        factor * turnedAway,
        factor * bytesIn,
        factor * bytesOut,
        factor * bytesWritten,
        extra.times(factor));
  }

  /** This value moved towards another by a share of the difference, 0 to 1. */
  Demand towards(Demand other, double share) {
    Demand moved =
        new Demand(
            Smoothing.towards(reads, other.reads, share),
            Smoothing.towards(writes, other.writes, share),
            Smoothing.towards(appends, other.appends, share),
            Smoothing.towards(turnedAway, other.turnedAway, share),
            Smoothing.towards(bytesIn, other.bytesIn, share),
            Smoothing.towards(bytesOut, other.bytesOut, share),
            Smoothing.towards(bytesWritten, other.bytesWritten, share),
            extra.towards(other.extra, share));
    double left = moved.commands() + moved.appends + moved.networkBytes() + moved.extra.cores();
    return left < NEGLIGIBLE ? NONE : moved;
  }
}
