package io.starling.node.forwarding;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The requests that a primary here has evaluated, and whose replies wait for a majority. */
final class TakenRequests {
  private final Deque<Attempt> attempts = new ArrayDeque<>();
  private final List<WaitingRun> runs = new ArrayList<>();

  /**
   * Keeps it, unless it was answered at once. It is handed back if it meets a lock, or is outgrown.
   */
  void add(Attempt attempt, Consumer<Attempt> handBack) {
    if (attempt.isDeferred()) {
      handBack.accept(attempt);
    } else if (!attempt.isAnswered()) {
      attempts.addLast(attempt);
      attempt.whenNotServed(returned -> {
        attempts.remove(returned);
        handBack.accept(returned);
      });
    }
  }

  void add(WaitingRun run) {
    runs.add(run);
  }

  /** Expands the runs that pass a test, and lets go of those that are answered. */
  void expand(Predicate<WaitingRun> which, long timeoutNanos) {
    runs.removeIf(run -> {
      if (run.waiting() != 0 && which.test(run)) {
        run.expand(timeoutNanos, (attempt, index) -> attempts.addLast(attempt));
      }
      return run.waiting() == 0;
    });
  }

  /** At least the number of those that wait. */
  int count() {
    int count = attempts.size();
    for (WaitingRun run : runs) {
      count += Long.bitCount(run.waiting());
    }
    return count;
  }

  /**
   * Those that are not in a run. Those that were answered since the last {@link #expire} are still
   * among them.
   */
  Collection<Attempt> all() {
    return attempts;
  }

  /**
   * Gives up what is late, and lets go of all that is answered: one that waits long must not keep
   * others in memory.
   */
  void expire(long nowNanos) {
    if (!attempts.isEmpty()) {
      List<Attempt> late = new ArrayList<>();
      attempts.removeIf(each -> each.isAnswered() || (each.isLate(nowNanos) && late.add(each)));
      late.forEach(TakenRequests::giveUp);
    }
  }

  private static void giveUp(Attempt attempt) {
    attempt.receive(
        attempt.mayWrite()
            ? Reply.failure(
                ErrorCode.UNKNOWN,
                "the write may or may not be applied: timed out waiting for a majority")
            : Reply.failure(ErrorCode.TRYAGAIN, "timed out waiting for the read to be confirmed"));
  }

  /**
   * The unanswered ones among its single requests and some others, for each of the first segments.
   */
  int[] countWith(Collection<Attempt> others, int segments) {
    int[] counts = new int[segments];
    Stream.concat(others.stream(), all().stream())
        .filter(attempt -> attempt.request().segment() < segments && !attempt.isAnswered())
        .forEach(attempt -> counts[attempt.request().segment()]++);
    return counts;
  }
}
