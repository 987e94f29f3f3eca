package io.starling.chaos.simulation.scenario;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import io.starling.node.routing.Ordering;
import java.time.Duration;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A tracking client that reads a counter again as soon as it is told of a change. It is told before
 * the write commits, so a backup could still give it the old value.
 */
final class EagerCache {
  private static final String KEY = "cached";
  private static final int BURSTS = 3;
  private static final Duration LAG = Duration.ofMillis(9);

  private final Stage stage;
  private final SplittableRandom random;
  private final SimulatedConnection cache;
  private @Nullable String cached;
  private boolean asking = true;
  private boolean invalidated;
  private int writing;
  private long written;

  private EagerCache(Stage stage) {
    this.stage = stage;
    this.random = stage.splitRandom();
    this.cache = connect();
  }

  static void play(Stage stage) {
    var machines = stage.cluster().machines();
    stage.await("recovery", stage::isSound);
    machines.forEach(from -> machines.forEach(to -> stage.slow(from, to, LAG)));
    new EagerCache(stage).followBursts();
  }

  private SimulatedConnection connect() {
    var options = new SimulatedConnection.Options(Ordering.DEFAULT, SimulatedConnection.DATABASE);
    return new SimulatedConnection(stage.cluster(), options, random.split());
  }

  private void followBursts() {
    cache.receivePushes(push -> refill());
    cache.send(
        "CLIENT TRACKING ON",
        response -> {
          asking = !response.isApplied();
        });
    stage.await("tracking", () -> !asking);
    refill();
    for (int burst = 0; burst < BURSTS; burst++) {
      for (int write = 0; write < 3; write++) {
        raise();
        stage.pass(LAG.dividedBy(2));
      }
      stage.await("the writes", () -> writing == 0);
      stage.pass(Duration.ofSeconds(1));
      if (cached != null && (cached.isEmpty() ? 0 : Long.parseLong(cached)) < written) {
        throw new InvariantViolatedException(
            Invariant.I41,
            InvariantViolatedException.NO_SEGMENT,
            "a cache still has " + cached + " after " + written);
      }
    }
    cache.close();
  }

  private void raise() {
    SimulatedConnection writer = connect();
    writing++;
    writer.send(
        "INCR " + KEY,
        response -> {
          if (response.isApplied()) {
            written = Math.max(written, Long.parseLong(response.values().getFirst()));
          }
          writing--;
          writer.close();
        });
  }

  private void refill() {
    cached = null;
    invalidated = asking;
    if (asking) {
      return;
    }
    asking = true;
    cache.send(
        "GET " + KEY,
        response -> {
          asking = false;
          if (invalidated) {
            refill();
          } else if (response.isApplied()) {
            cached = response.values().getFirst();
          }
        });
  }
}
