package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.Operation;
import java.util.List;
import java.util.stream.Stream;

/**
 * A time before a blow that servers may have forgotten after it, in ticks of {@link
 * System#nanoTime}.
 *
 * @param from the first tick of which nothing is promised
 * @param until a tick at which none of them ran any more
 */
record Lapse(long from, long until) {
  /** Whether something of this may have been forgotten. */
  boolean concerns(List<Operation> operations) {
    return operations.stream()
        .anyMatch(operation ->
            operation.happened()
                && operation.completedAt() - from >= 0
                && operation.invokedAt() - until < 0);
  }

  /** What was known at the blow: an order must explain that, whatever became of it. */
  List<Operation> before(List<Operation> operations) {
    return unsureSince(until, operations);
  }

  /**
   * What is promised to last, and what was read after the blow: anything between has happened or
   * not.
   */
  List<Operation> pardoned(List<Operation> operations, List<Operation> read) {
    return Stream.concat(unsureSince(from, operations).stream(), read.stream()).toList();
  }

  private static List<Operation> unsureSince(long tick, List<Operation> operations) {
    return operations.stream()
        .filter(operation -> operation.completedAt() - tick < 0 || !operation.changedNothing())
        .map(operation -> operation.completedAt() - tick < 0 ? operation : operation.unanswered())
        .toList();
  }
}
