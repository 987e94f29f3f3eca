package io.starling.node.load;

import java.time.Duration;

/**
 * What a unit of work costs in processor time, learned from what the loops of the node used while
 * they did so many units. A unit is about a read of a small value. Time that was measured for
 * single requests ({@link ExtraWork}) is booked directly, and left out of this ratio.
 *
 * <p>The ratio of two decayed sums, so that busy seconds teach more than idle ones. What an idle
 * loop uses for its upkeep would make its few requests look dear: beyond {@link #NANOS_MAX} a unit
 * nothing is put down to them, since it would not go away with them. On a busy loop upkeep is a
 * small part, so the limit rises to {@link #NANOS_MAX_WHEN_BUSY}.
 */
public final class WorkCost {
  /** Measured on the development machine, where one command a turn costs most. */
  private static final double NANOS_TYPICAL = 8_000;

  private static final double NANOS_MIN = 500;
  private static final double NANOS_MAX = 40_000;
  private static final double NANOS_MAX_WHEN_BUSY = 200_000;

  /** The busy shares of a loop between which the limit rises. */
  private static final double BUSY_FROM = 0.25;

  private static final double BUSY_TO = 0.75;
  private static final Smoothing MEMORY = new Smoothing(Duration.ofSeconds(30));

  /** A write is evaluated, put into the journal, applied, sent, and counted when it is held. */
  private static final double UNITS_OF_A_WRITE = 2;

  /** An append lacks the client and the recipients. */
  private static final double UNITS_OF_AN_APPEND = 1.2;

  /** Each further entry of a write is journaled and stored, on every copy. */
  private static final double UNITS_OF_AN_ENTRY = 0.25;

  /** As if it had been served: it will be, where there is room for it. */
  private static final double UNITS_OF_A_REFUSAL = 2;

  /** Copies, checksums and system calls: about a gigabyte a second at the typical cost. */
  static final double BYTES_OF_A_UNIT = 8 << 10;

  /** The marginal cost is at least this part of the average. */
  private static final double MARGINAL_SHARE_MIN = 0.1;

  private final MarginalCost marginal = new MarginalCost(NANOS_TYPICAL);
  private double units;
  private double nanos;
  private double busy;

  WorkCost() {}

  /**
   * Adds an interval.
   *
   * @param cores that the loops used for these units
   * @param busiestLoop its busy share
   */
  void learn(double unitsPerSecond, double cores, double busiestLoop, double seconds) {
    // A busy loop's figures are reliable, and an earlier, cheaper workload must not hide them.
    double quickly = Smoothing.SECONDS.share(seconds, Double.MAX_VALUE);
    double share = busiestLoop >= BUSY_TO ? quickly : MEMORY.share(seconds, Double.MAX_VALUE);
    // The cost at a low load, times a load that has just jumped, would exceed the whole machine.
    share = unitsPerSecond > 2 * units ? Math.max(share, 1 - units / unitsPerSecond) : share;
    marginal.learn(unitsPerSecond, cores * 1e9, seconds);
    units = Smoothing.towards(units, unitsPerSecond, share);
    nanos = Smoothing.towards(nanos, cores * 1e9, share);
    busy = Smoothing.towards(busy, busiestLoop, quickly);
  }

  /** Processor time of some units, in seconds. */
  double seconds(double ofUnits) {
    return seconds(ofUnits, Smoothing.towards(NANOS_MAX, NANOS_MAX_WHEN_BUSY, busyness()));
  }

  private double busyness() {
    return Math.clamp((busy - BUSY_FROM) / (BUSY_TO - BUSY_FROM), 0, 1);
  }

  /**
   * What more of a demand costs, as a share of its average cost. On a busy loop the two are equal.
   */
  double marginalShare(Demand demand) {
    double ofUnit = Math.clamp(marginal.nanos() / 1e9 / seconds(1), MARGINAL_SHARE_MIN, 1);
    ofUnit = Smoothing.towards(ofUnit, 1, busyness());
    double cores = cores(demand);
    return cores > 0 ? 1 - (1 - ofUnit) * seconds(units(demand)) / cores : ofUnit;
  }

  /** A demand at the typical cost, which is the same on all nodes. */
  public static SegmentWork work(Demand demand, boolean primary) {
    double here = units(demand) * NANOS_TYPICAL / 1e9 + demand.extra().cores();
    return new SegmentWork(
        here,
        primary
            ? unitsAsBackup(demand) * NANOS_TYPICAL / 1e9 + demand.extra().coordinationCores()
            : here);
  }

  private double seconds(double ofUnits, double nanosMax) {
    double nanosOfUnit = units < 1e-3 ? NANOS_TYPICAL : nanos / units;
    return ofUnits * Math.clamp(nanosOfUnit, NANOS_MIN, nanosMax) / 1e9;
  }

  /** The CPU use of a segment with this demand. */
  double cores(Demand demand) {
    return seconds(units(demand)) + demand.extra().cores();
  }

  /** The same for a backup. Coordination stays on the client's node, whatever its role. */
  double coresAsBackup(Demand demand) {
    return seconds(unitsAsBackup(demand)) + demand.extra().coordinationCores();
  }

  /** The CPU use for the history. Its limit is fixed, so that {@link #restore} can rely on it. */
  double recordedCores(Demand demand) {
    return seconds(units(demand), NANOS_MAX) + demand.extra().cores();
  }

  /**
   * A demand from the history, with the recorded CPU use that plain commands cannot explain as
   * evaluation time.
   */
  public static Demand restore(Demand plain, double recordedCores) {
    return plain.with(
        new ExtraWork(0, Math.max(0, recordedCores - units(plain) * NANOS_MAX / 1e9), 0));
  }

  /** What a node does for a segment with this demand. */
  static double units(Demand demand) {
    return demand.reads()
        + UNITS_OF_A_WRITE * demand.writes()
        + UNITS_OF_AN_APPEND * demand.appends()
        + UNITS_OF_A_REFUSAL * demand.turnedAway()
        + UNITS_OF_AN_ENTRY * demand.extra().entries()
        + demand.networkBytes() / BYTES_OF_A_UNIT;
  }

  /** What a backup of a segment does, if its primary sees this demand. */
  private static double unitsAsBackup(Demand demand) {
    return UNITS_OF_AN_APPEND * (demand.writes() + demand.appends())
        + UNITS_OF_AN_ENTRY * demand.extra().entries()
        + demand.bytesWritten() / BYTES_OF_A_UNIT;
  }
}
