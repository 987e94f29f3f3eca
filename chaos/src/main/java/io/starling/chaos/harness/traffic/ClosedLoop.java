package io.starling.chaos.harness.traffic;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Sends requests on the caller's thread, as fast as the nodes answer. */
public final class ClosedLoop {
  private static final long POLL_MILLIS = 5;
  private static final Duration STALL_MAX = Duration.ofSeconds(60);

  private ClosedLoop() {}

  /** Writes every key. */
  public static void fill(PipelinedClient client) throws IOException {
    new Sweep(client).run(/* write= */ true);
  }

  /** Reads every key, and returns how many have ever been {@linkplain VersionedKeys wrong}. */
  public static int countLost(PipelinedClient client) throws IOException {
    new Sweep(client).run(/* write= */ false);
    return client.keys().wrongCount();
  }

  /**
   * The answers per second with as many requests in flight as in an overload. It is the median of
   * the later half of the seconds, since code is compiled in the first. The traffic's rate is
   * ignored.
   *
   * @param nodes how many nodes lead the keys of the traffic
   */
  public static int capacity(PipelinedClient client, Traffic traffic, int nodes, int seconds)
      throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    long startNanos = System.nanoTime();
    int[] answers = new int[seconds];
    PipelinedClient.Listener counter =
        (request, nowNanos, failure) -> {
          long second = (nowNanos - startNanos) / OpenLoop.SECOND_NANOS;
          if (failure == null && second < seconds) {
            answers[(int) second]++;
          }
        };
    for (long now = startNanos;
        now - startNanos < seconds * OpenLoop.SECOND_NANOS;
        now = System.nanoTime()) {
      while (client.pending() < nodes * PipelinedClient.IN_FLIGHT_PER_NODE) {
        client.submit(traffic.draw(random, now));
      }
      client.poll(POLL_MILLIS, counter);
    }
    while (client.pending() > 0) {
      client.poll(POLL_MILLIS, counter);
    }
    Arrays.sort(answers, seconds / 2, seconds);
    int capacity = answers[3 * seconds / 4];
    if (capacity == 0) {
      throw new IOException("the nodes answered no request while their capacity was measured");
    }
    return capacity;
  }

  /** One request for each key, repeated until it is answered. */
  private static final class Sweep implements PipelinedClient.Listener {
    private final PipelinedClient client;
    private long answeredNanos = System.nanoTime();
    private String lastFailure = "none";

    Sweep(PipelinedClient client) {
      this.client = client;
    }

    void run(boolean write) throws IOException {
      int count = client.keys().count();
      for (int next = 0; next < count || client.pending() > 0; client.poll(POLL_MILLIS, this)) {
        long now = System.nanoTime();
        if (now - answeredNanos > STALL_MAX.toNanos()) {
          throw new IOException(
              "no request succeeded for %d s; last failure: %s"
                  .formatted(STALL_MAX.toSeconds(), lastFailure));
        }
        while (next < count && client.pending() < PipelinedClient.IN_FLIGHT_PER_NODE) {
          client.submit(new Request(next++, write, now));
        }
      }
    }

    @Override
    public void ended(Request request, long nowNanos, @Nullable String failure) {
      if (failure == null) {
        answeredNanos = nowNanos;
      } else {
        lastFailure = failure;
        client.submit(new Request(request.key, request.write, nowNanos));
      }
    }
  }
}
