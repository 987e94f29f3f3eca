package io.starling.chaos.harness.workload;

import static java.util.Comparator.naturalOrder;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Deadlines;
import io.starling.chaos.checker.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * How far the wall clocks of servers are from each other, which deadlines are fixed and judged by.
 * Safe for use by many threads.
 */
final class WallClocks {
  /** All servers are told the time by one machine; it may be put right a little meanwhile. */
  private static final Duration AS_EVER = Duration.ofMillis(50);

  /** From a tick of {@link System#nanoTime} on. */
  private record Distance(long since, Duration apart) {}

  private final List<Distance> distances = new ArrayList<>();
  private int wrong;

  WallClocks() {
    note(AS_EVER);
  }

  private void note(Duration apart) {
    distances.add(new Distance(System.nanoTime(), apart));
  }

  /** To be called before one of them is set. */
  synchronized void differ(Duration apart) {
    wrong++;
    note(apart);
  }

  /** To be called when that one is right again. */
  synchronized void agree() {
    wrong--;
    if (wrong == 0) {
      note(AS_EVER);
    }
  }

  /** With the ends of the values that were written for a while, as far as clocks let them known. */
  List<Operation> withDeadlines(List<Operation> operations) {
    List<Operation> all = new ArrayList<>(operations);
    for (Operation operation : operations) {
      Deadlines.end(operation, apartSince(operation.invokedAt())).ifPresent(all::add);
    }
    return all;
  }

  /** The same for what was known of them then: clocks may have been set since. */
  synchronized List<Operation> withLaterDeadlines(List<Operation> operations) {
    Duration most = distances.stream().map(Distance::apart).max(naturalOrder()).orElse(AS_EVER);
    return most.equals(AS_EVER)
        ? operations
        : operations.stream().map(operation -> withLaterDeadline(operation, most)).toList();
  }

  private static Operation withLaterDeadline(Operation known, Duration apart) {
    if (!(known.call() instanceof Call.Expire)) {
      return known;
    }
    long soonest = known.invokedAt() - apart.toNanos();
    long latest = known.completedAt() + apart.toNanos();
    return new Operation(known.client(), soonest, latest, known.call(), known.outcome());
  }

  /** The most since then: a deadline is judged by a clock that was set after it was fixed. */
  private synchronized Duration apartSince(long tick) {
    Duration most = distances.getLast().apart();
    for (int i = distances.size() - 2; i >= 0 && distances.get(i + 1).since() - tick > 0; i--) {
      Duration apart = distances.get(i).apart();
      most = apart.compareTo(most) > 0 ? apart : most;
    }
    return most;
  }
}
