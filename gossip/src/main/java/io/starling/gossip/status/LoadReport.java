package io.starling.gossip.status;

import java.util.List;

/**
 * What a node carries.
 *
 * @param capacity what it can do, by its operator or its machine
 * @param used what it uses; rates are those of the last seconds
 * @param movable the part of that which would go with its segments: not what compiling, collecting
 *     garbage and copying take
 * @param loopLagMillis by how much a turn of an event loop came too late in the last seconds, at
 *     most
 * @param p99Millis latency that all but a hundredth of the last seconds' commands kept
 * @param turnedAwayPerSecond commands that it refused for want of room, of copies or of a primary
 * @param ahead what is expected beyond {@code movable}, the nearest moment first, at most {@link
 *     #AHEAD_MAX}; all nodes of a cluster should tell of the same moments
 * @param growth the forecast of memory and disk use
 * @param outlook the level of {@code movable} and its forecast, with their uncertainty
 * @param loops the load of each event loop; empty from releases that do not measure it
 */
public record LoadReport(
    Resources capacity,
    Resources used,
    Resources movable,
    float loopLagMillis,
    float p99Millis,
    float turnedAwayPerSecond,
    List<LoadAhead> ahead,
    GrowthReport growth,
    LoadOutlook outlook,
    List<LoopLoad> loops) {
  /** Moments that a node tells of. */
  public static final int AHEAD_MAX = 4;

  /** The most event loops that a node can have. */
  public static final int LOOPS_MAX = 256;

  /** Of a node that has not measured itself yet. */
  public static final LoadReport UNKNOWN =
      new LoadReport(Resources.NONE, Resources.NONE, Resources.NONE, 0, 0);

  public LoadReport {
    Amount.require("loop lag", loopLagMillis);
    Amount.require("p99", p99Millis);
    Amount.require("rejected requests", turnedAwayPerSecond);
    if (ahead.size() > AHEAD_MAX) {
      throw new IllegalArgumentException("too many forecast horizons: " + ahead.size());
    }
    if (loops.size() > LOOPS_MAX) {
      throw new IllegalArgumentException("too many event loops: " + loops.size());
    }
    ahead = List.copyOf(ahead);
    loops = List.copyOf(loops);
  }

  /** A report without a capacity forecast. */
  public LoadReport(
      Resources capacity,
      Resources used,
      Resources movable,
      float loopLagMillis,
      float p99Millis,
      float turnedAwayPerSecond,
      List<LoadAhead> ahead) {
    this(
        capacity,
        used,
        movable,
        loopLagMillis,
        p99Millis,
        turnedAwayPerSecond,
        ahead,
        GrowthReport.NONE,
        LoadOutlook.NONE,
        List.of());
  }

  /** Of a node that turns nothing away. */
  public LoadReport(
      Resources capacity,
      Resources used,
      Resources movable,
      float loopLagMillis,
      float p99Millis,
      List<LoadAhead> ahead) {
    this(capacity, used, movable, loopLagMillis, p99Millis, 0, ahead);
  }

  /** Of a node that expects nothing in particular, either. */
  public LoadReport(
      Resources capacity, Resources used, Resources movable, float loopLagMillis, float p99Millis) {
    this(capacity, used, movable, loopLagMillis, p99Millis, List.of());
  }

  /** The same report with a capacity forecast. */
  public LoadReport withGrowth(GrowthReport forecast) {
    return new LoadReport(
        capacity,
        used,
        movable,
        loopLagMillis,
        p99Millis,
        turnedAwayPerSecond,
        ahead,
        forecast,
        outlook,
        loops);
  }

  public LoadReport withOutlook(LoadOutlook estimated) {
    return new LoadReport(
        capacity,
        used,
        movable,
        loopLagMillis,
        p99Millis,
        turnedAwayPerSecond,
        ahead,
        growth,
        estimated,
        loops);
  }

  public LoadReport withLoops(List<LoopLoad> measured) {
    return new LoadReport(
        capacity,
        used,
        movable,
        loopLagMillis,
        p99Millis,
        turnedAwayPerSecond,
        ahead,
        growth,
        outlook,
        measured);
  }

  /** Whether the last second's work of a loop has jumped, up or down, since an earlier report. */
  boolean hasJumpedSince(LoadReport earlier) {
    for (int loop = 0; loop < Math.min(loops.size(), earlier.loops.size()); loop++) {
      if (loops.get(loop).latest().hasJumpedSince(earlier.loops.get(loop).latest())) {
        return true;
      }
    }
    return false;
  }

  /** Whether requests waited for one of its loops in the last second. */
  public boolean isSaturated() {
    for (LoopLoad loop : loops) {
      if (loop.latest().saturated()) {
        return true;
      }
    }
    return false;
  }
}
