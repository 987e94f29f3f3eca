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

  /** What there is to tell of it now. */
  SegmentLoad load(
      WorkCost cost,
      double amplification,
      RequestPrices prices,
      RelatedSegments related,
      Expectations expectations) {
    List<ExpectedDemand> expected = expectations.of(last.segment());
    ReadSplit split = expectations.readSplit(last.segment());
    SegmentUse now =
        SegmentUse.of(ofMinute, last, cost).withDiskIo(amplification * ofMinute.bytesWritten());
    List<SegmentUse> ahead = new ArrayList<>(expected.size());
    for (ExpectedDemand each : expected) {
      Demand demand = each.demand();
      SegmentUse usual = demand == null ? now : price(demand, split, cost, amplification);
      ahead.add(prices.addTo(usual, each.added(), last.primary()));
    }
    return new SegmentLoad(
        last.segment(),
        last.primary(),
        last.keys(),
        last.bytes(),
        last.keyShares(),
        expectations.risk(last.segment()),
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

  /** This node's part of a forecast demand on all copies, and the resources that it takes. */
  SegmentUse price(Demand all, ReadSplit split, WorkCost cost, double amplification) {
    double written = bytesWritten(all);
    Demand reads = readsOf(all, written, split.backups());
    Demand own =
        last.primary()
            ? withRecentWork(without(all, reads.times(1 - split.asPrimary())))
            : withAppends(reads.times(split.asBackup()), all.writes(), written);
    return SegmentUse.of(own, last, cost).withDiskIo(amplification * written);
  }

  /** The reads of a forecast, with the bytes that its writes do not explain. */
  private static Demand readsOf(Demand all, double written, int backups) {
    if (all.reads() <= 0) {
      return Demand.NONE;
    }
    return new Demand(
        all.reads(),
        0,
        0,
        0,
        Math.max(0, all.bytesIn() - written),
        Math.max(0, all.bytesOut() - backups * written),
        0,
        new ExtraWork(0, all.extra().evaluationCores() * all.reads() / all.commands(), 0));
  }

  private static Demand without(Demand all, Demand reads) {
    ExtraWork extra = all.extra();
    return new Demand(
        all.reads() - reads.reads(),
        all.writes(),
        all.appends(),
        all.turnedAway(),
        all.bytesIn() - reads.bytesIn(),
        all.bytesOut() - reads.bytesOut(),
        all.bytesWritten(),
        new ExtraWork(
            extra.entries(),
            Math.max(0, extra.evaluationCores() - reads.extra().evaluationCores()),
            extra.coordinationCores()));
  }

  /**
   * The demand on a backup. The history does not say whether reads or writes took its evaluation
   * time, so the backup's own recent reads decide, if it had any.
   */
  private Demand withAppends(Demand reads, double appends, double written) {
    double evaluationCores =
        ofMinute.reads() > 0
            ? ofMinute.extra().evaluationCores() * reads.reads() / ofMinute.reads()
            : reads.extra().evaluationCores();
    return new Demand(
        reads.reads(),
        0,
        appends,
        0,
        reads.bytesIn() + written,
        reads.bytesOut(),
        written,
        new ExtraWork(0, evaluationCores, 0));
  }

  /** The history gives only a lower bound of a command's work, so recent commands count too. */
  private Demand withRecentWork(Demand forecast) {
    if (ofMinute.commands() <= 0) {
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
