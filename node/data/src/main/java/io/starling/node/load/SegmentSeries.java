package io.starling.node.load;

import io.starling.node.chains.RelatedSegments;
import java.util.ArrayList;
import java.util.List;

/**
 * The demand for one segment over time, in one role: what a primary is asked says nothing of what a
 * backup is asked, so another role begins a new series.
 */
final class SegmentSeries {
  private SegmentMeasure last;
  private double age;
  private double recentAge;
  private double coordinatedSeconds;
  private long pacedNanos;
  private Demand latest = Demand.NONE;
  private Demand recent = Demand.NONE;
  private Demand ofMinute = Demand.NONE;

  /** A series that begins with this measure; what was counted before does not belong to it. */
  SegmentSeries(SegmentMeasure first) {
    this.last = first;
  }

  /** The latest measure. */
  SegmentMeasure last() {
    return last;
  }

  /** Whether a measure belongs to this series. */
  boolean isContinuedBy(SegmentMeasure next) {
    return next.primary() == last.primary();
  }

  /** Books CPU time of a transaction coordinator to the next interval. */
  void coordinated(double seconds) {
    coordinatedSeconds += seconds;
  }

  /** Books a pause after long requests to the next interval, as evaluation time. */
  void paced(long nanos) {
    pacedNanos += nanos;
  }

  /** The recent demand begins anew with the next measure. */
  void restartRecent() {
    recentAge = 0;
  }

  /**
   * Adds a measure.
   *
   * @param seconds since the one before, more than none
   * @return the demand in between
   */
  Demand take(SegmentMeasure next, double seconds) {
    DemandCount count = next.count().since(last.count());
    Demand between =
        Demand.of(
            count.withEvaluatedNanos(count.evaluatedNanos() + pacedNanos),
            coordinatedSeconds,
            seconds);
    coordinatedSeconds = 0;
    pacedNanos = 0;
    last = next;
    age += seconds;
    recentAge += seconds;
    latest = between;
    recent = recent.towards(between, Smoothing.SECONDS.share(seconds, recentAge));
    ofMinute = ofMinute.towards(between, Smoothing.MINUTE.share(seconds, age));
    return between;
  }

  /**
   * What there is to tell of it now.
   *
   * @param expected at some moments ahead
   */
  SegmentLoad load(
      WorkCost cost,
      double amplification,
      RelatedSegments related,
      List<ExpectedDemand> expected,
      double risk) {
    SegmentUse now =
        SegmentUse.of(ofMinute, last, cost).withDiskIo(amplification * ofMinute.bytesWritten());
    List<SegmentUse> ahead = new ArrayList<>(expected.size());
    for (ExpectedDemand each : expected) {
      Demand demand = each.demand();
      ahead.add(demand == null ? now : price(demand, cost, amplification));
    }
    return new SegmentLoad(
        last.segment(),
        last.primary(),
        last.keys(),
        last.bytes(),
        last.keyShares(),
        risk,
        related.of(last.segment(), ofMinute.commands()),
        SegmentUse.of(recent, last, cost).withDiskIo(amplification * recent.bytesWritten()),
        now,
        ahead,
        WorkCost.work(latest, last.primary()));
  }

  Demand recent() {
    return recent;
  }

  /** The demand between the last two measures. */
  Demand latest() {
    return latest;
  }

  /** The resources that a forecast demand takes. */
  SegmentUse price(Demand demand, WorkCost cost, double amplification) {
    return SegmentUse.ofPrimary(withRecentWork(demand), last, cost)
        .withDiskIo(amplification * bytesWritten(demand));
  }

  /** The history gives only a lower bound of a command's work, so recent commands count too. */
  private Demand withRecentWork(Demand forecast) {
    if (!last.primary() || ofMinute.commands() <= 0) {
      return forecast;
    }
    ExtraWork likeRecent = ofMinute.extra().times(forecast.commands() / ofMinute.commands());
    return forecast.with(likeRecent.atLeast(forecast.extra().cores()));
  }

  /**
   * The history counts the arguments of reads and writes together, so a forecast overstates the
   * bytes written. The size of recent writes bounds them.
   */
  private double bytesWritten(Demand forecast) {
    double writes = ofMinute.writes() + ofMinute.appends();
    return writes > 0
        ? Math.min(forecast.bytesWritten(), forecast.writes() * ofMinute.bytesWritten() / writes)
        : forecast.bytesWritten();
  }
}
