package io.starling.node.load;

import io.starling.gossip.status.LatestLoad;
import io.starling.gossip.status.LoopLoad;
import java.util.SortedMap;

/** The CPU use of one event loop over time. */
final class LoopSeries {
  /** A backlogged loop that got less of its capacity was stalled or starved, not overloaded. */
  private static final double SATURATED_BUSY_MIN = 0.35;

  /**
   * Within a CPU quota, a loop that often waits for other members is never backlogged, although the
   * quota is used up. With less than this, a queue is that of a slow network or peer.
   */
  private static final double QUEUED_BUSY_MIN = 0.65;

  private LoopMeasure before;
  private LoopMeasure last;
  private double age;
  private double latestCores;
  private double pacedCores;
  private double cores;

  LoopSeries(LoopMeasure first) {
    this.before = first;
    this.last = first;
  }

  /**
   * Adds a measure, which may be the previous one again.
   *
   * @param runnableShare of the time; a loop that works whenever it is not paused is full
   * @param capacityCores what it can get; idle time counts as used while it makes requests wait
   */
  void take(LoopMeasure next, double runnableShare, double capacityCores) {
    before = last;
    last = next;
    double seconds = seconds();
    if (seconds > 0) {
      age += seconds;
      double worked = Math.max(0, last.processorNanos() - before.processorNanos()) / 1e9;
      latestCores = worked / seconds / runnableShare;
      double paced = Math.min(1, (last.pacedNanos() - before.pacedNanos()) / 1e9 / seconds);
      pacedCores = paced * Math.max(0, Math.min(1, capacityCores) - latestCores);
      cores =
          Smoothing.towards(cores, latestCores + pacedCores, Smoothing.SECONDS.share(seconds, age));
    }
  }

  LoopMeasure last() {
    return last;
  }

  /** The length of the last interval; 0 if the loop had no new measure. */
  double seconds() {
    return (last.atNanos() - before.atNanos()) / 1e9;
  }

  double latestCores() {
    return latestCores;
  }

  /** The idle time of the last interval in which requests waited. */
  double pacedSeconds() {
    return pacedCores * seconds();
  }

  /** Smoothed over the last seconds. */
  double cores() {
    return cores;
  }

  /** Adds the last interval's {@link LoopMeasure#coordinatedNanos} to sums by segment. */
  void addCoordinatedNanos(SortedMap<Integer, Long> sums) {
    last.coordinatedNanos()
        .forEach((segment, total) ->
            sums.merge(
                segment, total - before.coordinatedNanos().getOrDefault(segment, 0L), Long::sum));
  }

  LoopLoad load(
      double segmentCores, double capacityCores, double latestSegmentCores, double latestWork) {
    if (capacityCores <= 0) {
      return new LoopLoad(0, 0);
    }
    double busy = Math.clamp(cores / capacityCores, 0, 1);
    double used = latestCores + pacedCores;
    boolean atLimit =
        (last.backlogged() && used >= SATURATED_BUSY_MIN * capacityCores)
            || (last.queued() && used >= QUEUED_BUSY_MIN * capacityCores);
    boolean saturated = atLimit && 2 * latestSegmentCores >= used;
    // Whatever keeps such a loop from its requests, it has no room for more.
    boolean full = last.change() == LoopMeasure.Change.RISE || (last.backlogged() && !saturated);
    double latestBusy = full ? 1 : Math.min(1, used / capacityCores);
    return new LoopLoad(
        (float) busy,
        (float) Math.clamp(segmentCores / capacityCores, 0, busy),
        new LatestLoad((float) latestBusy, (float) latestWork, saturated));
  }
}
