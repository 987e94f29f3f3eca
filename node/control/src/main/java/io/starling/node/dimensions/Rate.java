package io.starling.node.dimensions;

import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.node.sketch.SampleDistance;
import java.util.stream.LongStream;

/**
 * Commands per second, estimated from samples.
 *
 * @param seconds how long they were observed; 0 if nothing is known
 */
record Rate(double reads, double writes, double seconds) {
  static final Rate UNKNOWN = new Rate(0, 0, 0);

  /** Many values are compared every few seconds, so chance must be very unlikely. */
  private static final double STANDARD_ERRORS = 4;

  /** The mean over the observed parts of some cells. */
  static Rate over(LoadHistory<SegmentQuantity> history, Resolution resolution, LongStream cells) {
    double reads = 0;
    double writes = 0;
    double seconds = 0;
    for (long cell : cells.toArray()) {
      reads += history.amount(resolution, SegmentQuantity.READS, cell);
      writes += history.amount(resolution, SegmentQuantity.WRITES, cell);
      seconds += history.observedSeconds(resolution, cell);
    }
    return seconds > 0 ? new Rate(reads / seconds, writes / seconds, seconds) : UNKNOWN;
  }

  double total() {
    return reads + writes;
  }

  boolean isKnown() {
    return seconds > 0;
  }

  /** Adds another node's rate in the same period. */
  Rate plus(Rate other) {
    return new Rate(reads + other.reads, writes + other.writes, seconds);
  }

  /** Whether the two differ by this factor, and by more than sampling explains. */
  boolean differsFrom(Rate other, double factor) {
    double high = Math.max(total(), other.total());
    double low = Math.min(total(), other.total());
    double variance = SampleDistance.MEAN * high * (1 / seconds + 1 / other.seconds);
    return high > factor * low && high - low > STANDARD_ERRORS * Math.sqrt(variance);
  }
}
