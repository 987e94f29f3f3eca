package io.starling.chaos.application;

import io.starling.chaos.application.ApplicationClient.Request;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Clients race to create a key that they have watched while it was absent. At most one succeeds.
 */
public final class Claims extends Application {

  /** So many attempts name the same key. */
  private static final int RIVALS = 4;

  private final AtomicLong attempts = new AtomicLong();

  /**
   * @param prefix of all keys, without a hash tag
   */
  public Claims(String prefix) {
    super(prefix);
  }

  @Override
  public void step(ApplicationClient client, RandomGenerator random, Runnable done) {
    String key = tag + attempts.getAndIncrement() / RIVALS;
    client.sendIfEquals(
        key,
        "",
        Request.of(tag, "INCR " + key),
        recording(
            response -> {
              if (response.isApplied() && !response.values().equals(List.of("1"))) {
                violated(key + " was claimed " + response.values().getFirst() + " times");
              }
            },
            done));
  }

  /** Every reply was checked when it came. */
  @Override
  public void audit(ApplicationClient client, Consumer<Boolean> succeeded) {
    succeeded.accept(true);
  }
}
