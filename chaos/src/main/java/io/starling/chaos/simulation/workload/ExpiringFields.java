package io.starling.chaos.simulation.workload;

import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Writers add fields with lifetimes to one hash, and readers list it. A field is there until its
 * deadline and gone after it, as far as wall clocks agree, and it never returns (I43).
 */
final class ExpiringFields extends ConnectionWorkload {
  private static final int LIFETIME_MILLIS_MAX = 4_000;
  private static final int FIELDS_MAX = 200;

  /** A field that was set. Its deadline lies between these true times, if all clocks are right. */
  private static final class Field {
    private final long acknowledgedNanos;
    private final long earliestNanos;
    private final long latestNanos;
    private long seenGoneNanos = Long.MAX_VALUE;

    Field(Response set, long lifetimeNanos) {
      this.acknowledgedNanos = set.endedNanos();
      this.earliestNanos = set.sentNanos() + lifetimeNanos;
      this.latestNanos = set.endedNanos() + lifetimeNanos;
    }
  }

  private final SequencedMap<String, Field> fields = new LinkedHashMap<>();
  private long nextField;

  ExpiringFields(Setup setup) {
    super(setup);
  }

  @Override
  void step(SimulatedConnection connection, SplittableRandom random, Runnable done) {
    if (random.nextBoolean()) {
      list(connection, succeeded -> done.run());
      return;
    }
    String field = "f" + nextField++;
    Duration lifetime = Duration.ofMillis(random.nextInt(1, LIFETIME_MILLIS_MAX));
    connection.send(
        "HSETEX " + prefix + "hash PX " + lifetime.toMillis() + " FIELDS 1 " + field + " value",
        response -> {
          if (response.isApplied()) {
            fields.put(field, new Field(response, lifetime.toNanos()));
          }
          if (fields.size() > FIELDS_MAX) {
            fields.pollFirstEntry();
          }
          done.run();
        });
  }

  private void list(SimulatedConnection connection, Consumer<Boolean> succeeded) {
    connection.send(
        "HKEYS " + prefix + "hash",
        response -> {
          if (response.isApplied()) {
            fields.forEach((name, field) -> check(name, field, response));
          }
          succeeded.accept(response.isApplied());
        });
  }

  private void check(String name, Field field, Response read) {
    if (read.sentNanos() < field.acknowledgedNanos) {
      return;
    }
    long apartNanos = cluster.witness().wallClocks().apart().plusMillis(1).toNanos();
    if (!read.values().contains(name)) {
      if (read.endedNanos() < field.earliestNanos - apartNanos) {
        throw violation(Invariant.I43, "field " + name + " is gone before its deadline");
      }
      field.seenGoneNanos = Math.min(field.seenGoneNanos, read.endedNanos());
      observed(Observation.FIELD_EXPIRED);
    } else if (read.sentNanos() > field.latestNanos + apartNanos) {
      throw violation(Invariant.I43, "field " + name + " has outlived its deadline");
    } else if (read.sentNanos() > field.seenGoneNanos && !cluster.character().disksFill()) {
      throw violation(Invariant.I43, "field " + name + " has returned");
    }
  }

  @Override
  void audit(SimulatedConnection connection, Runnable done) {
    repeatUntilSuccess(succeeded -> list(connection, succeeded), done);
  }
}
