package io.starling.chaos.simulation.workload;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.TransferEvent;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keys are set and flushed while they change their segments. None that is older than an
 * acknowledged flush survives it (I39).
 */
final class Flushes extends ConnectionWorkload {

  private static final int KEYS_A_STEP = 4;
  private static final int KEYS_MIN = 12;
  private static final int KEYS_MAX = 24;

  /** Their SET is acknowledged, and no later flush. */
  private final List<String> written = new ArrayList<>();

  private boolean flushing;

  Flushes(Setup setup) {
    super(setup);
  }

  @Override
  int database() {
    return SimulatedConnection.DATABASE + 1;
  }

  @Override
  void step(SimulatedConnection connection, SplittableRandom random, Runnable done) {
    if (!flushing && written.size() >= KEYS_MIN) {
      flush(connection, random, done);
    } else if (written.size() < KEYS_MAX) {
      write(connection, done);
    } else {
      done.run();
    }
  }

  private void write(SimulatedConnection connection, Runnable done) {
    List<String> keys = Stream.generate(this::newKey).limit(KEYS_A_STEP).toList();
    connection.pipeline(
        keys.stream().map(key -> "SET " + key + " value").toList(),
        responses -> {
          IntStream.range(0, keys.size())
              .filter(i -> responses.get(i).isApplied())
              .mapToObj(keys::get)
              .forEach(written::add);
          done.run();
        });
  }

  private void flush(SimulatedConnection connection, SplittableRandom random, Runnable done) {
    List<String> older = List.copyOf(written);
    flushing = true;
    connection.pipeline(
        random.nextInt(4) > 0
            ? List.of("FLUSHDB")
            : SimulatedConnection.multi(
                List.of("SWAPDB " + database() + " " + (database() + 1), "FLUSHDB")),
        responses -> {
          flushing = false;
          if (responses.getLast().isApplied()) {
            written.removeAll(older);
            check(connection, older, done);
          } else {
            done.run();
          }
        });
  }

  private void check(SimulatedConnection connection, List<String> flushed, Runnable done) {
    connection.send(
        "EXISTS " + String.join(" ", flushed),
        response -> {
          if (response.isApplied()) {
            if (!response.values().equals(List.of("0"))) {
              throw violation(
                  Invariant.I39,
                  response.values().getFirst() + " of " + flushed + " survived a flush");
            }
            cluster.witness().coverage().happened(TransferEvent.FLUSH_CHECKED);
          }
          done.run();
        });
  }
}
