package io.starling.node.cli.prometheus;

import java.time.Instant;

/**
 * One series of a range query, from its first sample to the end of the range.
 *
 * @param values one for each step; NaN for a gap
 */
public record QuerySeries(String name, long startMillis, long stepMillis, double[] values) {
  /** The time of a value. */
  public Instant time(int index) {
    return Instant.ofEpochMilli(startMillis + index * stepMillis);
  }
}
