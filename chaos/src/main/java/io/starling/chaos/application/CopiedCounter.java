package io.starling.chaos.application;

import io.starling.chaos.application.ApplicationClient.Request;
import io.starling.chaos.application.ApplicationClient.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Increments a counter, copies it to another segment, and reads both. A copy only reads the
 * counter's segment. A read that sees a later increment must still see that copy.
 */
public final class CopiedCounter extends Application {
  /** In the first and the last quarter of the slots. */
  private static final String COUNTER = "@{b}";

  private static final String COPY = "@{a}";

  private record Seen(long counter, long copy) {}

  private final NavigableSet<Long> copied = new TreeSet<>();
  private final List<Seen> reads = new ArrayList<>();

  /**
   * @param prefix of both keys, without a hash tag
   */
  public CopiedCounter(String prefix) {
    super(prefix);
  }

  @Override
  public String busyKey() {
    return COUNTER.replace("@", tag);
  }

  @Override
  public void step(ApplicationClient client, RandomGenerator random, Runnable done) {
    switch (random.nextInt(5)) {
      case 0 ->
          client.send(
              Request.of(tag, "GET " + COUNTER, "COPY " + COUNTER + " " + COPY + " REPLACE"),
              recording(this::noteCopy, done));
      case 1, 2 -> client.send(Request.of(tag, "INCR " + COUNTER), recording(response -> {}, done));
      default -> client.send(readBoth(), recording(this::noteRead, done));
    }
  }

  @Override
  public void audit(ApplicationClient client, Consumer<Boolean> succeeded) {
    client.send(readBoth(), auditing(this::checkWith, succeeded));
  }

  private Request readBoth() {
    return Request.of(tag, "GET " + COUNTER, "GET " + COPY);
  }

  private void noteCopy(Response response) {
    if (response.isApplied()) {
      copied.add(numberOf(response.values().getFirst()));
    }
  }

  private void noteRead(Response response) {
    if (response.isApplied()) {
      List<String> values = response.values();
      reads.add(new Seen(numberOf(values.getFirst()), numberOf(values.getLast())));
    }
  }

  private void checkWith(Response lastRead) {
    noteRead(lastRead);
    for (Seen read : reads) {
      Long earlier = copied.lower(read.counter());
      if (earlier != null && read.copy() < earlier) {
        violated(read + " lacks the copy of " + earlier);
      }
    }
  }

  private static long numberOf(String value) {
    return value.isEmpty() ? 0 : Long.parseLong(value);
  }
}
