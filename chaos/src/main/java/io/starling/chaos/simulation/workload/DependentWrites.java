package io.starling.chaos.simulation.workload;

import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import io.starling.node.routing.Ordering;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A pipeline stores data, and then hands it over or releases it. Whoever sees the second write also
 * sees the first, even if that has failed (I27). With strict ordering, this holds for any second
 * write (I28).
 */
final class DependentWrites extends ConnectionWorkload {
  /**
   * Commands on the second key.
   *
   * @param existsAfter whether the write creates the key, or removes it
   */
  private record Second(String write, boolean existsAfter) {}

  private static final List<String> FIRST = List.of("HSET @ state new", "SET @ 1");
  private static final List<Second> WAITING =
      List.of(
          new Second("LPUSH @ job", true),
          new Second("SADD @ job", true),
          new Second("MULTI,RPUSH @ job,RPUSH @-copy job,EXEC", true),
          new Second("DEL @", false),
          new Second("SREM @ holder", false));
  private static final Second PLAIN = new Second("SET @ 1", true);

  /** As in Redis, a pipeline goes on after a write that is invalid, or finds no space. */
  private static final Pattern REFUSED = Pattern.compile("\\b(ERR|OOM|DISKFULL)\\b");

  private final Ordering ordering;

  DependentWrites(Setup setup, Ordering ordering) {
    super(setup);
    this.ordering = ordering;
  }

  @Override
  Ordering ordering() {
    return ordering;
  }

  @Override
  void step(SimulatedConnection writer, SplittableRandom random, Runnable done) {
    boolean sameSegment = random.nextInt(3) == 0;
    String data = sameSegment ? "{" + newKey() + "}" : newKey();
    Second second =
        ordering == Ordering.STRICT || (sameSegment && random.nextBoolean())
            ? PLAIN
            : WAITING.get(random.nextInt(WAITING.size()));
    Pair pair =
        new Pair(
            FIRST.get(random.nextInt(FIRST.size())).replace("@", data),
            data,
            second,
            sameSegment ? data + "second" : newKey());
    if (second.existsAfter()) {
      race(writer, pair, random, done);
    } else {
      writer.send(
          "SADD " + pair.key + " holder",
          held -> {
            if (held.isApplied()) {
              race(writer, pair, random, done);
            } else {
              done.run();
            }
          });
    }
  }

  private record Pair(String first, String data, Second second, String key) {
    List<String> commands() {
      return List.of((first + "," + second.write().replace("@", key)).split(","));
    }

    boolean showsOnlySecond(List<Response> read) {
      return read.size() == 2
          && read.getFirst().values().equals(List.of(second.existsAfter() ? "1" : "0"))
          && read.getLast().values().equals(List.of("0"));
    }
  }

  /** Reads once beside the pipeline, and once after it. */
  private void race(SimulatedConnection writer, Pair pair, SplittableRandom random, Runnable done) {
    Race race =
        new Race((written, beside) ->
            read(
                writer,
                pair,
                after -> {
                  check(pair, written, beside, after);
                  writer.send(
                      "DEL %s %s %2$s-copy".formatted(pair.data, pair.key), deleted -> done.run());
                }));
    writer.pipelineAtOnce(pair.commands(), race::written);
    read(connect(random), pair, race::read);
  }

  private static void read(SimulatedConnection reader, Pair pair, Consumer<List<Response>> then) {
    reader.send(
        "EXISTS " + pair.key,
        second -> reader.send("EXISTS " + pair.data, first -> then.accept(List.of(second, first))));
  }

  private void check(
      Pair pair, List<Response> written, List<Response> beside, List<Response> after) {
    Response first = written.getFirst();
    if (REFUSED.matcher(first.values().toString()).find()) {
      return;
    }
    if (pair.showsOnlySecond(beside) || pair.showsOnlySecond(after)) {
      throw violation(
          ordering == Ordering.STRICT ? Invariant.I28 : Invariant.I27,
          "a reader saw only the second write of the pipeline %s, which returned %s"
              .formatted(pair.commands(), written.stream().map(Response::values).toList()));
    }
    if (!first.isApplied() && !first.values().isEmpty()) {
      observed(Observation.PIPELINE_WITH_A_LOST_WRITE);
    }
  }
}
