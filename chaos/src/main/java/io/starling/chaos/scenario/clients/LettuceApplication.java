package io.starling.chaos.scenario.clients;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisException;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.scenario.clients.Tally.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Lettuce at its defaults, with a thread and a connection for each task. */
final class LettuceApplication implements Application {
  private static final int WORKERS = 4;
  private static final Duration THINKING = Duration.ofMillis(20);
  private static final Duration WAIT = Duration.ofSeconds(14);

  private final Tally tally = new Tally("Lettuce");
  private final RedisClient client;
  private final List<Thread> workers = new ArrayList<>();
  private final Thread waiter;
  private volatile boolean finished;

  private interface Step {
    void run(RedisCommands<String, String> redis) throws InterruptedException;
  }

  LettuceApplication(Address node) {
    client = RedisClient.create("redis://" + node);
    StatefulRedisPubSubConnection<String, String> subscriber = client.connectPubSub();
    subscriber.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(String channel, String message) {
            tally.add(Event.MESSAGE);
          }
        });
    subscriber.sync().subscribe("news");
    waiter = repeat(this::pop);
    for (int i = 0; i < WORKERS; i++) {
      workers.add(repeat(this::increment));
      workers.add(repeat(this::transfer));
    }
  }

  private Thread repeat(Step step) {
    RedisCommands<String, String> redis = client.connect().sync();
    return Thread.ofPlatform()
        .daemon()
        .start(() -> {
          try {
            while (!finished) {
              attempt(step, redis);
            }
          } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private void attempt(Step step, RedisCommands<String, String> redis) throws InterruptedException {
    try {
      step.run(redis);
    } catch (RedisCommandTimeoutException late) {
      tally.add(Event.TIMEOUT);
    } catch (RedisException error) {
      tally.addError(error.toString());
      Thread.sleep(THINKING);
    }
  }

  private void increment(RedisCommands<String, String> redis) throws InterruptedException {
    String key = tally.key("counter");
    redis.watch(key);
    long seen = Long.parseLong(Objects.requireNonNullElse(redis.get(key), "0"));
    Thread.sleep(THINKING);
    redis.multi();
    redis.set(key, Long.toString(seen + 1));
    if (!redis.exec().wasDiscarded()) {
      tally.add(Event.INCREMENT);
    }
  }

  private void transfer(RedisCommands<String, String> redis) throws InterruptedException {
    redis.multi();
    redis.decr(tally.key("from"));
    Thread.sleep(THINKING);
    redis.incr(tally.key("to"));
    if (!redis.exec().wasDiscarded()) {
      tally.add(Event.TRANSFER);
    }
  }

  private void pop(RedisCommands<String, String> redis) {
    long start = System.nanoTime();
    boolean popped = false;
    try {
      popped = redis.blpop(WAIT.toSeconds(), tally.key("jobs")) != null;
    } finally {
      if (popped || System.nanoTime() - start < WAIT.toNanos()) {
        tally.add(popped ? Event.POP : Event.EARLY);
      }
    }
  }

  @Override
  public Tally tally() {
    return tally;
  }

  @Override
  public void finish() throws IOException, InterruptedException {
    finished = true;
    for (Thread worker : workers) {
      if (!worker.join(ClientsRun.TIMEOUT)) {
        throw new IOException("a transaction of Lettuce did not end: " + tally.errors());
      }
    }
  }

  @Override
  public void close() {
    finished = true;
    waiter.interrupt();
    client.shutdown();
  }
}
