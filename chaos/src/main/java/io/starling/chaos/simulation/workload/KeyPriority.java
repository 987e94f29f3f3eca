package io.starling.chaos.simulation.workload;

import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * A client blocks on two lists, and one transaction pushes to both, then or meanwhile. It gets the
 * element of the list that it named first (I33), unless that list's segment may have been
 * unavailable for too long. A pop that is not yet waiting does so from feature level 3.
 *
 * <p>Half of the pops share lines, which an earlier pop has left empty. Some of them begin after
 * the transaction, and must find an element however short their timeout is (I32).
 */
final class KeyPriority extends ConnectionWorkload {

  KeyPriority(Setup setup) {
    super(setup);
  }

  @Override
  void step(SimulatedConnection producer, SplittableRandom random, Runnable done) {
    String high = newKey();
    String low = newKey();
    SimulatedConnection worker = connect(random);
    if (random.nextBoolean()) {
      race(producer, worker, new Lists("BRPOP", high, low), random.nextBoolean(), done);
      return;
    }
    Lists lists = new Lists("BRPOP " + idleLists(), high, low);
    int order = random.nextInt(3);
    worker.send(
        lists.pop("0.001"),
        response -> {
          if (!response.isApplied()) {
            done.run();
          } else if (order == 0) {
            popAfterFill(producer, worker, lists, done);
          } else {
            race(producer, worker, lists, /* overlaps= */ order == 1, done);
          }
        });
  }

  private record Lists(String before, String high, String low) {
    String pop(String timeout) {
      return String.join(" ", before, high, low, timeout);
    }

    List<String> fill() {
      return SimulatedConnection.multi(List.of("LPUSH " + low + " 2", "LPUSH " + high + " 1"));
    }

    String delete() {
      return "DEL " + high + " " + low;
    }
  }

  private void popAfterFill(
      SimulatedConnection producer, SimulatedConnection worker, Lists lists, Runnable done) {
    producer.pipeline(
        lists.fill(),
        written ->
            worker.send(
                lists.pop("0.001"),
                popped -> {
                  if (written.getLast().isApplied() && popped.isApplied() && !hasValue(popped)) {
                    throw violation(
                        Invariant.I32, "a pop timed out although " + lists.high + " was filled");
                  }
                  checkOrder(
                      lists,
                      popped,
                      !written.getLast().isApplied() || worker.mayHaveSkippedSegment(popped));
                  producer.send(lists.delete(), deleted -> done.run());
                }));
  }

  private void checkOrder(Lists lists, Response popped, boolean maySkip) {
    if (!maySkip && popped.values().contains(lists.low)) {
      throw violation(
          Invariant.I33,
          "a pop took from " + lists.low + " after a transaction filled it and " + lists.high);
    } else if (!maySkip && hasValue(popped)) {
      observed(Observation.WOKEN_FOR_TWO_KEYS);
    }
  }

  private void race(
      SimulatedConnection producer,
      SimulatedConnection worker,
      Lists lists,
      boolean overlaps,
      Runnable done) {
    String pop = lists.pop("2");

    boolean unguarded = overlaps && !isElastic();
    Race race =
        new Race((written, read) -> {
          producer.send(lists.delete(), deleted -> done.run());
        });
    Consumer<Response> popped =
        response -> {
          checkOrder(lists, response, unguarded || worker.mayHaveSkippedSegment(response));
          race.read(List.of(response));
        };
    Runnable fill = () -> producer.pipeline(lists.fill(), race::written);
    if (overlaps) {
      fill.run();
      worker.send(pop, popped);
      return;
    }
    worker.block(
        pop,
        fill,
        (response, blocked) -> {
          if (blocked) {
            popped.accept(response);
          } else {
            done.run();
          }
        });
  }
}
