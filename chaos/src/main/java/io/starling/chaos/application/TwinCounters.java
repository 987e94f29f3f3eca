package io.starling.chaos.application;

import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.ApplicationClient.Request;
import io.starling.chaos.application.ApplicationClient.Response;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Increments two counters in different segments together, and reads them together or alone. All
 * requests conflict, so almost any anomaly shows at once. Every write spans segments, and must
 * therefore survive a power loss whatever the durability setting.
 */
public final class TwinCounters extends Application {
  /** In the first and the last quarter of the slots. */
  private static final String FIRST = "@{b}";

  private static final String SECOND = "@{a}";

  private final AtomicLong incrementsPossible = new AtomicLong();
  private final AtomicLong highestSeen = new AtomicLong();

  /**
   * @param prefix of both keys, without a hash tag
   */
  public TwinCounters(String prefix) {
    super(prefix);
  }

  @Override
  public String busyKey() {
    return FIRST.replace("@", tag);
  }

  @Override
  public void step(ApplicationClient client, RandomGenerator random, Runnable done) {
    switch (random.nextInt(3)) {
      case 0 -> client.send(readBoth(), recording(check(0), done));
      case 1 ->
          client.send(
              Request.of(tag, "GET " + (random.nextInt(4) == 0 ? SECOND : FIRST)),
              recording(check(0), done));
      default -> {
        incrementsPossible.incrementAndGet();
        client.send(Request.of(tag, "INCR " + FIRST, "INCR " + SECOND), recording(check(1), done));
      }
    }
  }

  @Override
  public void audit(ApplicationClient client, Consumer<Boolean> succeeded) {
    client.send(readBoth(), auditing(check(0), succeeded));
  }

  private Request readBoth() {
    return Request.of(tag, "GET " + FIRST, "GET " + SECOND);
  }

  /** The check for a request that is about to be sent. */
  private Consumer<Response> check(int increment) {
    long min = highestSeen.get() + increment;
    return response -> {
      if (response.isApplied()) {
        check(response.values(), min);
      } else if (response.fate() == Fate.NOT_APPLIED) {
        incrementsPossible.addAndGet(-increment);
      }
    };
  }

  private void check(List<String> values, long min) {
    long count = values.getFirst().isEmpty() ? 0 : Long.parseLong(values.getFirst());
    long max = incrementsPossible.get();
    if (!values.getFirst().equals(values.getLast()) || count < min || count > max) {
      violated("the counters are " + values + " after " + min + " to " + max + " increments");
    }
    highestSeen.accumulateAndGet(count, Math::max);
  }
}
