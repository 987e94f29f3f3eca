package io.starling.chaos.simulation.workload;

import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import io.starling.node.command.blocking.BlockedCommand;
import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A client blocks on two lists, and one transaction pushes to both, then or meanwhile. It gets the
 * element of the list that it named first (I33), unless that list's segment may have been
 * unavailable for too long. A pop that is not yet waiting does so from feature level 3.
 */
final class KeyPriority extends ConnectionWorkload {

  /** A pop skips a segment that has failed for one renewal period, by a clock that may drift. */
  private static final long SKIP_NANOS_MIN = BlockedCommand.RENEWAL.toNanos() * 9 / 10;

  KeyPriority(Setup setup) {
    super(setup);
  }

  @Override
  void step(SimulatedConnection producer, SplittableRandom random, Runnable done) {
    String high = newKey();
    String low = newKey();
    String pop = String.join(" ", "BRPOP", high, low, "2");
    SimulatedConnection worker = connect(random);
    boolean overlaps = random.nextBoolean();
    boolean unguarded = overlaps && cluster.level().current() < FeatureLevel.ELASTIC;
    Race race =
        new Race(
            (written, read) -> {
              Response popped = read.getFirst();
              boolean maySkip =
                  unguarded || popped.endedNanos() - popped.sentNanos() >= SKIP_NANOS_MIN;
              if (!maySkip && popped.values().contains(low)) {
                throw violation(
                    Invariant.I33, pop + " took from " + low + " after a transaction filled both");
              } else if (!maySkip && hasValue(popped)) {
                observed(Observation.WOKEN_FOR_TWO_KEYS);
              }
              producer.send("DEL " + high + " " + low, deleted -> done.run());
            });
    Runnable fill =
        () ->
            producer.pipeline(
                SimulatedConnection.multi(List.of("LPUSH " + low + " 2", "LPUSH " + high + " 1")),
                race::written);
    if (overlaps) {
      fill.run();
      worker.send(pop, response -> race.read(List.of(response)));
      return;
    }
    worker.block(
        pop,
        fill,
        (response, blocked) -> {
          if (blocked) {
            race.read(List.of(response));
          } else {
            done.run();
          }
        });
  }
}
