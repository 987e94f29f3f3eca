package io.starling.chaos.harness.workload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What clients saw in one second of a run.
 *
 * @param second since the load began, from 0
 * @param answered calls that ended in it without an error
 * @param failed calls that ended in it with one
 * @param medianMillis that answered calls took; 0 if there were none
 * @param p99Millis that all but a hundredth of them kept
 */
public record LoadSecond(
    int second, int answered, int failed, double medianMillis, double p99Millis) {
  private static final long NANOS = 1_000_000_000;
  private static final double MICROS_PER_MILLI = 1_000;

  /** Every second until the last call. */
  static List<LoadSecond> of(List<WorkerLog> logs, long beganNanos) {
    long left = logs.stream().mapToLong(WorkerLog::operations).sum();
    List<LoadSecond> seconds = new ArrayList<>();
    int[] next = new int[logs.size()];
    while (left > 0) {
      LoadSecond second = second(seconds.size(), logs, next, beganNanos);
      seconds.add(second);
      left -= second.answered() + second.failed();
    }
    return seconds;
  }

  /**
   * @param next call of each log that was not counted yet; moved on
   */
  private static LoadSecond second(int number, List<WorkerLog> logs, int[] next, long beganNanos) {
    long end = beganNanos + (number + 1) * NANOS;
    int[] micros = new int[16];
    int answered = 0;
    int failed = 0;
    for (int i = 0; i < next.length; i++) {
      WorkerLog log = logs.get(i);
      for (; next[i] < log.operations() && log.endedAt(next[i]) - end < 0; next[i]++) {
        if (log.isAnswered(next[i])) {
          micros = answered == micros.length ? Arrays.copyOf(micros, 2 * answered) : micros;
          micros[answered++] = log.micros(next[i]);
        } else {
          failed++;
        }
      }
    }
    Arrays.sort(micros, 0, answered);
    return new LoadSecond(
        number, answered, failed, millis(micros, answered, 0.5), millis(micros, answered, 0.99));
  }

  private static double millis(int[] sortedMicros, int count, double part) {
    return count == 0 ? 0 : sortedMicros[(int) (part * (count - 1))] / MICROS_PER_MILLI;
  }
}
