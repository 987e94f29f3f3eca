package io.starling.chaos.serializability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.serializability.ListOperation.Append;
import io.starling.chaos.serializability.ListOperation.Read;
import io.starling.chaos.serializability.ListTransaction.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares the checker with a search through all serial orders. */
class SerializabilitySearchTest {
  @Property(tries = 200)
  void agreesWithTheSearchOnSmallHistories(@ForAll long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    int good = 0;
    for (int i = 0; i < 100; i++) {
      List<ListTransaction> history = generate(random);
      boolean expected =
          hasSerialOrder(
              history.stream().filter(each -> each.status() != Status.ABORTED).toList(), List.of());
      assertEquals(expected, SerializabilityChecker.check(history).isEmpty(), history::toString);
      good += expected ? 1 : 0;
    }
    assertTrue(good > 0 && good < 100, "the histories must be of both kinds");
  }

  /** A serial execution on a store that sometimes misbehaves, with inexact times. */
  private static List<ListTransaction> generate(RandomGenerator random) {
    List<Append> log = new ArrayList<>();
    List<ListTransaction> history = new ArrayList<>();
    int size = random.nextInt(2, 7);
    for (int i = 0; i < size; i++) {
      Status status =
          random.nextInt(4) > 0
              ? Status.COMMITTED
              : random.nextInt(3) > 0 ? Status.UNKNOWN : Status.ABORTED;
      boolean applied = status == Status.COMMITTED || random.nextInt(3) > 0;
      List<ListOperation> operations = new ArrayList<>();
      for (int left = random.nextInt(1, 4); left > 0; left--) {
        String key = random.nextBoolean() ? "x" : "y";
        if (random.nextBoolean()) {
          Append append = new Append(key, i + "." + left);
          operations.add(append);
          if (applied) {
            log.add(append);
          }
        } else {
          int visible = random.nextInt(4) == 0 ? random.nextInt(log.size() + 1) : log.size();
          operations.add(read(key, log.subList(0, visible)));
        }
        if (!log.isEmpty() && random.nextInt(15) == 0) {
          corrupt(log, random);
        }
      }
      long sent = i - random.nextLong(4);
      history.add(new ListTransaction(status, sent, sent + random.nextInt(6), operations));
    }
    Collections.shuffle(history, random);
    return history;
  }

  private static void corrupt(List<Append> log, RandomGenerator random) {
    int index = random.nextInt(log.size());
    switch (random.nextInt(3)) {
      case 0 -> log.remove(index);
      case 1 -> log.add(log.get(index));
      default -> Collections.swap(log, index, log.size() - 1);
    }
  }

  private static Read read(String key, List<Append> log) {
    return new Read(
        key, log.stream().filter(each -> each.key().equals(key)).map(Append::element).toList());
  }

  private static boolean hasSerialOrder(List<ListTransaction> remaining, List<Append> log) {
    OptionalLong firstEnd =
        remaining.stream()
            .filter(each -> each.status() == Status.COMMITTED)
            .mapToLong(ListTransaction::endedNanos)
            .min();
    if (firstEnd.isEmpty()) {
      return true;
    }
    for (ListTransaction next : remaining) {
      List<Append> after = new ArrayList<>(log);
      List<ListTransaction> others = new ArrayList<>(remaining);
      others.remove(next);
      if (next.sentNanos() <= firstEnd.getAsLong()
          && replays(next, after)
          && hasSerialOrder(others, after)) {
        return true;
      }
    }
    return false;
  }

  private static boolean replays(ListTransaction transaction, List<Append> log) {
    for (ListOperation operation : transaction.operations()) {
      if (operation instanceof Append append) {
        log.add(append);
      } else if (transaction.status() == Status.COMMITTED
          && !operation.equals(read(operation.key(), log))) {
        return false;
      }
    }
    return true;
  }
}
