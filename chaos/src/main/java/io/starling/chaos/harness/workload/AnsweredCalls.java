package io.starling.chaos.harness.workload;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * How many calls were answered with anything but an error, and when and in which lane those were
 * that write. Says for how long no write was acknowledged, in all and in a lane. Immutable; times
 * are those of {@link System#nanoTime}.
 */
public final class AnsweredCalls {
  /** No call at all. */
  public static final AnsweredCalls NONE = new AnsweredCalls(0, new long[0][]);

  private final long calls;
  private final long[][] writesOfLanes;
  private final long[] writes;

  private AnsweredCalls(long calls, long[][] writesOfLanes) {
    this.calls = calls;
    this.writesOfLanes = writesOfLanes;
    this.writes = Arrays.stream(writesOfLanes).flatMapToLong(Arrays::stream).sorted().toArray();
  }

  static AnsweredCalls of(List<WorkerLog> logs, int lanes) {
    long[][] times = new long[lanes][];
    for (int lane = 0; lane < lanes; lane++) {
      int wanted = lane;
      times[lane] = times(logs, tag -> WorkerLog.isWrite(tag) && WorkerLog.lane(tag) == wanted);
    }
    return new AnsweredCalls(times(logs, any -> true).length, times);
  }

  private static long[] times(List<WorkerLog> logs, LongPredicate wanted) {
    return logs.stream().flatMapToLong(log -> log.answeredAt(wanted)).sorted().toArray();
  }

  /** How many there are. */
  public long calls() {
    return calls;
  }

  /** How many of them changed something. */
  public long writes() {
    return writes.length;
  }

  /** The longest time between two moments without any write, in nanoseconds. */
  public long longestGapOfWritesNanos(long from, long until) {
    return longestGap(writes, from, until);
  }

  /** The same in the lane that had to wait longest. */
  public long longestGapOfALaneNanos(long from, long until) {
    long longest = 0;
    for (long[] lane : writesOfLanes) {
      longest = Math.max(longest, longestGap(lane, from, until));
    }
    return longest;
  }

  private static long longestGap(long[] times, long from, long until) {
    int index = Arrays.binarySearch(times, from);
    index = index < 0 ? -index - 1 : index;
    long longest = 0;
    long last = from;
    while (index < times.length && times[index] < until) {
      longest = Math.max(longest, times[index] - last);
      last = times[index++];
    }
    return Math.max(longest, until - last);
  }
}
