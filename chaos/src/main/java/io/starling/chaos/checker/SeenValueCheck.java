package io.starling.chaos.checker;

import static java.util.Comparator.comparingLong;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Looks for values that were read and are followed by older ones, and for values that nobody wrote.
 *
 * <p>That is what remains to be judged where a write is acknowledged by one copy only: it may be
 * lost, but a reader of the primary waits until what it sees is on a majority, and from then on it
 * is there to stay.
 *
 * <p>Asks of the history that written values are unique for each key. Keys that are appended to or
 * counted up are passed over.
 */
public final class SeenValueCheck {
  private SeenValueCheck() {}

  /**
   * @param history all operations of a run, in any order
   * @return the reads that are wrong
   */
  public static List<Operation> check(List<Operation> history) {
    SortedMap<String, List<Operation>> byKey = new TreeMap<>();
    for (Operation operation : history) {
      for (String key : operation.keys()) {
        byKey.computeIfAbsent(key, first -> new ArrayList<>()).add(operation);
      }
    }
    return byKey.entrySet().stream()
        .flatMap(each -> wrong(seen(each.getKey(), each.getValue())).stream())
        .distinct()
        .toList();
  }

  private static List<SeenValue> seen(String key, List<Operation> operations) {
    KeyHistory writes = new KeyHistory(key);
    operations.forEach(writes::add);
    return writes.isOverwrittenOnly()
        ? operations.stream().flatMap(each -> SeenValue.of(each, key, writes).stream()).toList()
        : List.of();
  }

  /** Of one key. */
  private static List<Operation> wrong(List<SeenValue> seen) {
    PriorityQueue<Sight> underWay = new PriorityQueue<>(comparingLong(Sight::completedAt));
    List<Operation> wrong = new ArrayList<>();
    long newest = SeenValue.BEGINNING;
    for (SeenValue value :
        seen.stream().sorted(comparingLong(it -> it.read().invokedAt())).toList()) {
      while (!underWay.isEmpty() && underWay.peek().completedAt() < value.read().invokedAt()) {
        newest = Math.max(newest, underWay.remove().writtenFrom());
      }
      if (!value.canFollow(newest)) {
        wrong.add(value.read());
      }
      underWay.add(new Sight(value.read().completedAt(), value.writtenFrom(newest)));
    }
    return wrong;
  }

  /** From when on everybody sees something that is at least so new. */
  private record Sight(long completedAt, long writtenFrom) {}
}
