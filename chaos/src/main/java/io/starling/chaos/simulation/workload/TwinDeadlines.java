package io.starling.chaos.simulation.workload;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import io.starling.node.transaction.Steps;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One transaction gives two keys the same short lifetime, and others read what is left of both.
 * They must find the same (I30). One key may be gone early by as much as wall clocks differ. Clocks
 * that are too far apart to share a time each judge their own key.
 */
final class TwinDeadlines extends ConnectionWorkload {

  private static final int LIFETIME_MILLIS_MAX = 40;
  private static final long MISSING = -2;

  TwinDeadlines(Setup setup) {
    super(setup);
  }

  @Override
  void step(SimulatedConnection connection, SplittableRandom random, Runnable done) {
    if (random.nextInt(3) == 0) {
      String set = " value PX " + random.nextInt(1, LIFETIME_MILLIS_MAX);
      connection.transaction(
          List.of("SET " + prefix + "a" + set, "SET " + prefix + "b" + set),
          written -> read(connection, done));
    } else {
      read(connection, done);
    }
  }

  private void read(SimulatedConnection connection, Runnable done) {
    connection.transaction(
        List.of("PTTL " + prefix + "a", "PTTL " + prefix + "b"),
        response -> {
          if (response.isApplied()) {
            check(response.values().stream().map(Long::valueOf).sorted().toList());
          }
          done.run();
        });
  }

  private void check(List<Long> lifetimes) {
    long shorter = lifetimes.getFirst();
    long longer = lifetimes.getLast();
    long apartMillis = cluster.witness().wallClocks().apart().toMillis();
    boolean shareTime = shorter != MISSING && apartMillis <= Steps.CLOCK_SKEW_MILLIS_MAX;
    if (lifetimes.stream().anyMatch(each -> each < 0 && each != MISSING)
        || longer - Math.max(0, shorter) > (shareTime ? 0 : apartMillis)) {
      throw violation(
          Invariant.I30,
          "in one transaction, keys with one deadline had the PTTLs %s; clocks were up to %s ms apart"
              .formatted(lifetimes, apartMillis));
    }
    if (shorter != MISSING) {
      observed(Observation.LIFETIMES_COMPARED);
    }
  }
}
