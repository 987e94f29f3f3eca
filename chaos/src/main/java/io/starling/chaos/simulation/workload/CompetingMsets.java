package io.starling.chaos.simulation.workload;

import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Two clients set the same keys at the same moment, with {@code isolate-mset}. Unless an outcome is
 * unknown, all keys end with the value of one MSET that succeeded (I44).
 */
final class CompetingMsets extends ConnectionWorkload {
  private static final int KEYS = 3;

  CompetingMsets(Setup setup) {
    super(setup);
  }

  @Override
  void step(SimulatedConnection one, SplittableRandom random, Runnable done) {
    List<String> keys = Stream.generate(this::newKey).limit(KEYS).toList();
    String names = String.join(" ", keys);
    Race race =
        new Race((first, second) ->
            one.send(
                "MGET " + names,
                read -> {
                  check(first.getFirst(), second.getFirst(), read);
                  one.send("DEL " + names, deleted -> done.run());
                }));
    one.pipeline(mset(keys, "first"), race::written);
    connect(random).pipeline(mset(keys, "second"), race::read);
  }

  private static List<String> mset(List<String> keys, String value) {
    return List.of("MSET " + String.join(" " + value + " ", keys) + " " + value);
  }

  private void check(Response first, Response second, Response read) {
    if (!read.isApplied() || first.fate() == Fate.UNKNOWN || second.fate() == Fate.UNKNOWN) {
      return;
    }
    String value = read.values().getFirst();
    boolean explained =
        switch (value) {
          case "first" -> first.isApplied();
          case "second" -> second.isApplied();
          default -> !first.isApplied() && !second.isApplied();
        };
    if (!explained || read.values().stream().distinct().count() > 1) {
      throw violation(
          Invariant.I44,
          "two MSETs returned %s and %s, and left %s"
              .formatted(first.values(), second.values(), read.values()));
    }
    observed(Observation.MSETS_COMPARED);
  }
}
