package io.starling.node.table;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The schedule behind times that are evenly spaced but for jitter and gaps.
 *
 * @param phaseMillis offset of the samples from multiples of the step; slightly negative if they
 *     come a little early
 */
public record SamplingGrid(long stepMillis, long phaseMillis) {
  /** The share of a step by which an interval may be off. */
  private static final double JITTER_MAX = 0.25;

  private static final double REGULAR_SHARE_MIN = 0.9;
  private static final double EARLY_SHARE_MAX = 0.05;

  /** The grid of distinct, ascending times; empty if they follow none. */
  public static Optional<SamplingGrid> of(long[] times) {
    long[] intervals =
        IntStream.range(1, times.length).mapToLong(i -> times[i] - times[i - 1]).sorted().toArray();
    if (intervals.length == 0) {
      return Optional.empty();
    }
    long median = intervals[(intervals.length - 1) / 2];
    long shortest = intervals[0];
    if (shortest >= JITTER_MAX * median
        && Arrays.stream(intervals).allMatch(each -> each % shortest == 0)) {
      return Optional.of(new SamplingGrid(shortest, Math.floorMod(times[0], shortest)));
    }
    long step =
        rounded(
            Arrays.stream(intervals)
                .filter(each -> Math.abs(each - median) <= JITTER_MAX * median)
                .average()
                .orElseThrow());
    long regular =
        Arrays.stream(intervals)
            .filter(each -> 2 * each > step && Math.abs(centred(each, step)) <= JITTER_MAX * step)
            .count();
    if (regular < REGULAR_SHARE_MIN * intervals.length) {
      return Optional.empty();
    }
    long reference = times[times.length / 2];
    long[] offsets =
        Arrays.stream(times).map(time -> centred(time - reference, step)).sorted().toArray();
    long phase = Math.floorMod(reference + offsets[offsets.length / 2], step);
    return Optional.of(
        new SamplingGrid(step, step - phase < EARLY_SHARE_MAX * step ? phase - step : phase));
  }

  /** The scheduled time nearest to this one. */
  public long snap(long atMillis) {
    return atMillis - centred(atMillis - phaseMillis, stepMillis) - Math.min(0, phaseMillis);
  }

  private static long centred(long millis, long step) {
    return Math.floorMod(millis + step / 2, step) - step / 2;
  }

  /** The roundest interval within one percent. */
  private static long rounded(double millis) {
    for (long unit : new long[] {86_400_000, 3_600_000, 60_000, 1000, 100, 10}) {
      long round = Math.round(millis / unit) * unit;
      if (Math.abs(round - millis) <= millis / 100) {
        return round;
      }
    }
    return Math.round(millis);
  }
}
