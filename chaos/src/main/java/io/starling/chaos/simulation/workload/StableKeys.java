package io.starling.chaos.simulation.workload;

import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Keys are written once, and then read, listed and counted while they change their segments (I40).
 * Most share a hash tag, so that their transfer takes several steps.
 */
final class StableKeys extends ConnectionWorkload {
  private static final int KEYS = 24;
  private static final int KEYS_A_STEP = 4;

  /** Their write is acknowledged. It changes nothing if it is repeated. */
  private final List<Integer> written = new ArrayList<>();

  StableKeys(Setup setup) {
    super(setup);
  }

  @Override
  int database() {
    return SimulatedConnection.DATABASE + 3;
  }

  @Override
  void step(SimulatedConnection connection, SplittableRandom random, Runnable done) {
    if (written.isEmpty() || (written.size() < KEYS && random.nextBoolean())) {
      write(connection, done);
    } else if (random.nextInt(4) == 0) {
      list(connection, done);
    } else {
      read(connection, random, done);
    }
  }

  private String key(int number) {
    return (number % 4 == 0 ? prefix : "{" + prefix + "}") + number;
  }

  private static boolean isSet(int number) {
    return number % 3 == 0;
  }

  /** Sets have up to 64 members, so that some need pages, and some a staged file. */
  private static List<String> valuesOf(int number) {
    return IntStream.range(0, isSet(number) ? 1 + number * 3 : 1)
        .mapToObj(i -> "value-" + number + "-" + i)
        .sorted()
        .toList();
  }

  private String writeOf(int number) {
    return (isSet(number) ? "SADD " : "SET ")
        + key(number)
        + " "
        + String.join(" ", valuesOf(number));
  }

  private void write(SimulatedConnection connection, Runnable done) {
    List<Integer> numbers =
        IntStream.range(0, KEYS)
            .boxed()
            .filter(it -> !written.contains(it))
            .limit(KEYS_A_STEP)
            .toList();
    connection.pipeline(
        numbers.stream().map(this::writeOf).toList(),
        responses -> {
          for (int i = 0; i < numbers.size(); i++) {
            if (responses.get(i).isApplied() && !written.contains(numbers.get(i))) {
              written.add(numbers.get(i));
            }
          }
          done.run();
        });
  }

  private void read(SimulatedConnection connection, SplittableRandom random, Runnable done) {
    List<Integer> numbers =
        random.ints(KEYS_A_STEP, 0, written.size()).mapToObj(written::get).toList();
    connection.pipeline(
        numbers.stream().map(it -> (isSet(it) ? "SMEMBERS " : "GET ") + key(it)).toList(),
        responses -> {
          for (int i = 0; i < numbers.size(); i++) {
            List<String> values = responses.get(i).values().stream().sorted().toList();
            if (responses.get(i).isApplied() && !values.equals(valuesOf(numbers.get(i)))) {
              throw violation(Invariant.I40, key(numbers.get(i)) + " was read as " + values);
            }
          }
          done.run();
        });
  }

  private void list(SimulatedConnection connection, Runnable done) {
    Set<String> owed =
        written.stream().map(this::key).collect(Collectors.toCollection(TreeSet::new));
    connection.pipeline(
        List.of("KEYS *", "DBSIZE"),
        responses -> {
          checkListed(responses.getFirst(), owed);
          checkCounted(responses.getLast(), owed.size());
          done.run();
        });
  }

  private static void checkListed(Response response, Set<String> owed) {
    Set<String> distinct = new TreeSet<>(response.values());
    if (response.isApplied()
        && (distinct.size() < response.values().size() || !distinct.containsAll(owed))) {
      throw violation(Invariant.I40, "KEYS returned " + response.values() + " for " + owed);
    }
  }

  private static void checkCounted(Response response, int owed) {
    long counted = response.isApplied() ? Long.parseLong(response.values().getFirst()) : owed;
    if (counted < owed || counted > KEYS) {
      throw violation(Invariant.I40, "DBSIZE counted " + counted + " of " + owed + " keys");
    }
  }
}
