package io.starling.chaos.scenario.endurance;

import io.starling.chaos.harness.load.LatencyRecorder;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.workload.CallError;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.params.XAddParams;
import redis.clients.jedis.params.XReadGroupParams;

/** One client that does everyday tasks as fast as it can. The data that it leaves is bounded. */
final class MixedClient {
  private static final String STREAM = "events";
  private static final String GROUP = "workers";
  private static final String LIMITER =
      "local n = redis.call('incr', KEYS[1]) redis.call('expire', KEYS[1], 5) return n";

  private static final int TASKS_PER_CONNECTION = 100;
  private static final int TIMEOUT_MILLIS = 20_000;
  private static final int SESSIONS_PER_TASK = 20;
  private static final int SESSION_SECONDS = 20;
  private static final int STREAM_LENGTH = 10_000;
  private static final int NAMES = 1_000;
  private static final String VALUE = "v".repeat(200);

  private final String name;
  private final Address node;
  private final LatencyRecorder latencies;
  private final Lock running;
  private final SplittableRandom random;
  private final List<Consumer<Jedis>> tasks =
      List.of(this::sessions, this::queue, this::stream, this::scripts, this::transfer);

  /**
   * @param running is held during each task
   */
  MixedClient(int number, Address node, LatencyRecorder latencies, Lock running) {
    this.name = "client" + number;
    this.node = node;
    this.latencies = latencies;
    this.running = running;
    this.random = new SplittableRandom(number);
  }

  static void prepare(Address node) {
    try (Jedis redis = new Jedis(node.host(), node.port(), TIMEOUT_MILLIS)) {
      redis.xgroupCreate(STREAM, GROUP, StreamEntryID.XGROUP_LAST_ENTRY, /* makeStream= */ true);
    }
  }

  /** Opens a connection, does some tasks, and closes it. The first error ends it. */
  void useOneConnection() {
    try (Jedis redis = new Jedis(node.host(), node.port(), TIMEOUT_MILLIS)) {
      for (int i = 0; i < TASKS_PER_CONNECTION; i++) {
        running.lock();
        try {
          long began = System.nanoTime();
          tasks.get(random.nextInt(tasks.size())).accept(redis);
          latencies.completed(System.nanoTime() - began);
        } finally {
          running.unlock();
        }
      }
    } catch (JedisException error) {
      String code =
          error instanceof JedisDataException
              ? String.valueOf(error.getMessage()).split(" ", 2)[0]
              : "(connection broke)";
      latencies.failed(new CallError(code, /* certain= */ false));
    }
  }

  private void sessions(Jedis redis) {
    try (Pipeline pipeline = redis.pipelined()) {
      for (int i = 0; i < SESSIONS_PER_TASK; i++) {
        pipeline.set(
            "session:" + random.nextLong(), VALUE, SetParams.setParams().ex(SESSION_SECONDS));
      }
      for (Object reply : pipeline.syncAndReturnAll()) {
        if (reply instanceof JedisException error) {
          throw error;
        }
      }
    }
  }

  private void queue(Jedis redis) {
    redis.lpush("jobs", VALUE);
    redis.brpop(1, "jobs");
  }

  private void stream(Jedis redis) {
    redis.xadd(
        STREAM,
        XAddParams.xAddParams().maxLen(STREAM_LENGTH).approximateTrimming(),
        Map.of("v", VALUE));
    var read =
        redis.xreadGroup(
            GROUP,
            name,
            XReadGroupParams.xReadGroupParams().count(2),
            Map.of(STREAM, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
    if (read != null) {
      read.getFirst().getValue().forEach(entry -> redis.xack(STREAM, GROUP, entry.getID()));
    }
  }

  /** One that all clients run by hash, and one that is new each time. */
  private void scripts(Jedis redis) {
    String key = "limit:" + random.nextInt(NAMES);
    redis.evalsha(redis.scriptLoad(LIMITER), 1, key);
    redis.eval("return redis.call('exists', KEYS[1]) + " + random.nextInt(), 1, key);
  }

  private void transfer(Jedis redis) {
    String from = "account:" + random.nextInt(NAMES);
    redis.watch(from);
    long balance = Long.parseLong(Objects.requireNonNullElse(redis.get(from), "0"));
    try (Transaction transaction = redis.multi()) {
      transaction.set(from, Long.toString(balance - 1));
      transaction.incr("account:" + random.nextInt(NAMES));
      transaction.exec();
    }
  }
}
