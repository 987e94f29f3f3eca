package io.starling.chaos.checker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Looks for an order of the operations of one group of keys that agrees with real time and with
 * {@link Registers}: the search of Wing and Gong (1993), with the memory of Lowe (2017) so that no
 * set of placed operations is entered twice with the same contents.
 *
 * <p>An operation may come next if it was invoked before the first completion of any operation not
 * yet placed. When that completion is reached and nothing fits, the operation placed last is taken
 * back. An operation of unknown outcome may stay without a place.
 *
 * <p>The end of a value ({@link Call.Expire}) comes next where it takes something away, or, where
 * nothing is left to take, when its time is over. Once the value was written and replaced it takes
 * nothing any more, whenever it comes: then it comes at once, and nothing else is tried instead.
 *
 * <p>Used once, by one thread.
 */
final class OrderSearch {
  private final Timeline timeline;
  private final long[] bits;
  private final int[] order;
  private final int[] highestBefore;
  private final boolean[] withoutChoice;

  /** Of the end of a value the number of what wrote it; -1 for everything else. */
  private final int[] writers;

  private final Registers[] before;
  // Only ever asked whether it contains; its order is never seen.
  private final Set<Placed> entered = new HashSet<>();
  private Registers registers;
  private int placed;
  private int placedKnown;
  private int highest = -1;

  /** How a search ended, and after how many tries of placing an operation. */
  record Result(Answer answer, long steps) {}

  enum Answer {
    FOUND,
    NONE,
    GAVE_UP
  }

  private OrderSearch(List<String> keys, List<Operation> operations) {
    timeline = new Timeline(operations);
    bits = new long[(timeline.size() >> 6) + 1];
    order = new int[timeline.size()];
    highestBefore = new int[timeline.size()];
    before = new Registers[timeline.size()];
    withoutChoice = new boolean[timeline.size()];
    writers = writers(timeline);
    registers = Registers.empty(keys);
  }

  private static int[] writers(Timeline timeline) {
    Map<Call.Expire, Integer> byEnd = new HashMap<>();
    for (int number = 0; number < timeline.size(); number++) {
      if (timeline.operation(number).call() instanceof Call.WriteFor write) {
        byEnd.put(new Call.Expire(write.key(), write.value()), number);
      }
    }
    int[] writers = new int[timeline.size()];
    for (int number = 0; number < writers.length; number++) {
      Call call = timeline.operation(number).call();
      writers[number] = call instanceof Call.Expire end ? byEnd.getOrDefault(end, -1) : -1;
    }
    return writers;
  }

  /**
   * @param operations without those that were certainly not applied
   * @param stepsMax after which it gives up; memory grows with it, about 100 B a step
   */
  static Result run(List<String> keys, List<Operation> operations, long stepsMax) {
    return new OrderSearch(keys, operations).run(stepsMax);
  }

  private Result run(long stepsMax) {
    long steps = 0;
    int event = timeline.first();
    while (placedKnown < timeline.known()) {
      if (timeline.isInvocation(event)) {
        if (++steps > stepsMax) {
          return new Result(Answer.GAVE_UP, stepsMax);
        }
        if (isVoid(event)) {
          event = enterVoid(event) ? timeline.first() : timeline.after(takeBack());
        } else {
          event = place(event) ? timeline.first() : timeline.after(event);
        }
      } else if (passesOver(event - timeline.size())) {
        event = timeline.first();
      } else if (placed == 0) {
        return new Result(Answer.NONE, steps);
      } else {
        event = timeline.after(takeBack());
      }
    }
    return new Result(Answer.FOUND, steps);
  }

  /** The end of a value that was written and is there no more. */
  private boolean isVoid(int number) {
    int writer = writers[number];
    return writer >= 0
        && (bits[writer >> 6] & (1L << writer)) != 0
        && registers.after(timeline.operation(number).call()).equals(registers);
  }

  private boolean enterVoid(int number) {
    boolean entered = enter(number, registers);
    if (entered) {
      withoutChoice[placed - 1] = true;
    }
    return entered;
  }

  private boolean place(int number) {
    Operation operation = timeline.operation(number);
    if (operation.happened() && !registers.answer(operation.call()).equals(operation.outcome())) {
      return false;
    }
    Registers after = registers.after(operation.call());
    boolean mayWait = !operation.happened() || operation.call() instanceof Call.Expire;
    if (mayWait && after.equals(registers)) {
      return false; // It would say nothing and change nothing: left without a place just as well.
    }
    return enter(number, after);
  }

  /** A deadline is over of a value that has gone before. */
  private boolean passesOver(int number) {
    Call call = timeline.operation(number).call();
    return call instanceof Call.Expire
        && registers.after(call).equals(registers)
        && enter(number, registers);
  }

  /** Gives an operation the next place, unless that leads to where the search has been. */
  private boolean enter(int number, Registers after) {
    timeline.takeOut(number);
    bits[number >> 6] |= 1L << number;
    int highestAfter = Math.max(highest, number);
    if (!entered.add(Placed.of(bits, firstOpen(), highestAfter, after))) {
      bits[number >> 6] &= ~(1L << number);
      timeline.putBack(number);
      return false;
    }
    order[placed] = number;
    before[placed] = registers;
    highestBefore[placed] = highest;
    registers = after;
    highest = highestAfter;
    placed++;
    placedKnown += timeline.operation(number).happened() ? 1 : 0;
    return true;
  }

  /** Takes back the last operation instead of which something else could have come. */
  private int takeBack() {
    int number = takeLastBack();
    while (withoutChoice[placed]) {
      withoutChoice[placed] = false;
      number = takeLastBack();
    }
    return number;
  }

  private int takeLastBack() {
    placed--;
    int number = order[placed];
    registers = before[placed];
    highest = highestBefore[placed];
    placedKnown -= timeline.operation(number).happened() ? 1 : 0;
    bits[number >> 6] &= ~(1L << number);
    timeline.putBack(number);
    return number;
  }

  /** The lowest number without a place: the list begins with the earliest invocation in it. */
  private int firstOpen() {
    int first = timeline.first();
    return timeline.isInvocation(first) ? first : timeline.size();
  }
}
