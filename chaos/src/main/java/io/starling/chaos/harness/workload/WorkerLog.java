package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.Operation;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What one worker counts. Belongs to its thread while that runs. Of each call it keeps when it
 * ended, how long it took, and a tag: the lane, whether it changed something, whether it failed.
 */
final class WorkerLog {
  private static final int FIRST_ROOM = 1 << 12;
  private static final int WRITE = 1 << 8;
  private static final int FAILED = 1 << 9;
  private static final int LANE_MASK = WRITE - 1;

  private final Map<CallError, Long> errors = new TreeMap<>();
  private long[] endedAt = new long[FIRST_ROOM];
  private int[] micros = new int[FIRST_ROOM];
  private short[] tags = new short[FIRST_ROOM];
  private int ended;

  void add(Operation operation, int lane, Answer answer) {
    answer.error().ifPresent(error -> errors.merge(error, 1L, Long::sum));
    if (ended == endedAt.length) {
      endedAt = Arrays.copyOf(endedAt, 2 * ended);
      micros = Arrays.copyOf(micros, 2 * ended);
      tags = Arrays.copyOf(tags, 2 * ended);
    }
    endedAt[ended] = operation.completedAt();
    micros[ended] = (int) ((operation.completedAt() - operation.invokedAt()) / 1_000);
    int changed = operation.changedNothing() ? 0 : WRITE;
    tags[ended] = (short) (lane | changed | (operation.happened() ? 0 : FAILED));
    ended++;
  }

  static int lane(long tag) {
    return (int) tag & LANE_MASK;
  }

  static boolean isWrite(long tag) {
    return (tag & WRITE) != 0;
  }

  int operations() {
    return ended;
  }

  long endedAt(int call) {
    return endedAt[call];
  }

  int micros(int call) {
    return micros[call];
  }

  boolean isAnswered(int call) {
    return (tags[call] & FAILED) == 0;
  }

  Map<CallError, Long> errors() {
    return errors;
  }

  /** When the answers were seen whose tags are wanted, in ascending order. */
  LongStream answeredAt(LongPredicate wanted) {
    return IntStream.range(0, ended)
        .filter(call -> isAnswered(call) && wanted.test(tags[call]))
        .mapToLong(call -> endedAt[call]);
  }
}
