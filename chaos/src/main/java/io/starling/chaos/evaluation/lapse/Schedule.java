package io.starling.chaos.evaluation.lapse;

import java.util.Arrays;
import java.util.SplittableRandom;

/** What is to be asked at a moment of the played day. Safe for use by many threads. */
final class Schedule {
  private final PlayedLoad load;
  private final double speed;
  private final double rateAtPeak;
  private final long beganNanos;
  private volatile Mix mix;

  /** Which segments are asked, by the sum of the shares up to each. */
  @SuppressWarnings("ArrayRecordComponent") // read, never compared
  private record Mix(long untilNanos, double[] sums) {}

  /**
   * @param speed played seconds in a second
   * @param rateAtPeak calls a second when most is asked
   */
  Schedule(PlayedLoad load, double speed, double rateAtPeak, long beganNanos) {
    this.load = load;
    this.speed = speed;
    this.rateAtPeak = rateAtPeak;
    this.beganNanos = beganNanos;
    this.mix = mixAt(beganNanos);
  }

  /** The second that is played at a moment. */
  double played(long nanos) {
    return load.playedFrom() + speed * (nanos - beganNanos) / 1e9;
  }

  /** Between two calls of all threads together. */
  double intervalNanos(long nanos) {
    return 1e9 / (rateAtPeak * Math.max(0.01, load.total(played(nanos))));
  }

  /** The segment of the next call. */
  int segment(long nanos, SplittableRandom random) {
    Mix known = mix;
    if (nanos - known.untilNanos > 0) {
      known = mixAt(nanos);
      mix = known;
    }
    int found =
        Arrays.binarySearch(known.sums, random.nextDouble() * known.sums[known.sums.length - 1]);
    return Math.min(load.segments() - 1, found < 0 ? -found - 1 : found + 1);
  }

  private Mix mixAt(long nanos) {
    double[] sums = new double[load.segments()];
    double sum = 0;
    for (int segment = 0; segment < sums.length; segment++) {
      sum += load.share(segment, played(nanos));
      sums[segment] = sum;
    }
    return new Mix(nanos + 1_000_000_000, sums);
  }
}
