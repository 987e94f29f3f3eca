package io.starling.node.transaction.evaluation;

import io.starling.node.transaction.Steps;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * The time of a transaction's evaluations. It stays the same from round to round as far as it can,
 * so that key names which depend on it do too.
 */
final class TransactionTime {
  private enum Source {
    /** No segment has answered. */
    NONE,
    /** Only segments of release 2a0d317b have, which tell no time. */
    DRIVER,
    /** The segments follow the latest of their clocks. */
    SHARED,
    /** Some clock is wrong, so each segment keeps its own time. */
    SEPARATE
  }

  private Source source = Source.NONE;
  private long nowMillis;

  /** Segments that must first remove expired keys are incomplete afterwards. */
  void choose(Collection<SegmentReads> segments, long driverMillis) {
    if (source == Source.SEPARATE) {
      return;
    }
    List<SegmentReads> timed = segments.stream().filter(SegmentReads::keepsTime).toList();
    if (timed.isEmpty()) {
      if (source == Source.NONE) {
        source = segments.isEmpty() ? Source.NONE : Source.DRIVER;
        nowMillis = driverMillis;
      }
      return;
    }
    LongSummaryStatistics times =
        timed.stream().mapToLong(SegmentReads::nowMillis).summaryStatistics();
    long latest = times.getMax();
    if (latest - times.getMin() > Steps.CLOCK_SKEW_MILLIS_MAX
        || timed.stream().anyMatch(SegmentReads::refusedTime)) {
      source = Source.SEPARATE;
      nowMillis =
          timed.stream()
              .map(SegmentReads::stableMillis)
              .min(Comparator.comparingLong(millis -> Math.abs(millis - driverMillis)))
              .orElseThrow();
    } else if (source != Source.SHARED || timed.stream().anyMatch(it -> outdates(it, latest))) {
      source = Source.SHARED;
      nowMillis = latest;
      timed.forEach(segment -> segment.expireAt(latest));
    }
  }

  /** Whether a key has expired after the time, or another with its deadline may be gone already. */
  private boolean outdates(SegmentReads segment, long latestMillis) {
    return segment.expiredAtMillis() > nowMillis || segment.nextDeadlineMillis() <= latestMillis;
  }

  long nowMillis() {
    return nowMillis;
  }

  /** The time that segments are asked to follow; 0 if there is none. */
  long sharedMillis() {
    return source == Source.SHARED ? nowMillis : 0;
  }

  /**
   * The time for commands on a segment's keys. It is before the deadlines of all that were read.
   */
  long nowMillisIn(SegmentReads segment) {
    if (!segment.keepsTime()) {
      return Math.min(nowMillis, segment.nextDeadlineMillis() - 1);
    }
    return source == Source.SEPARATE ? segment.stableMillis() : nowMillis;
  }
}
