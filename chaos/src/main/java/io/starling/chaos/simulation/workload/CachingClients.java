package io.starling.chaos.simulation.workload;

import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import io.starling.node.tracking.FeedSubscriptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client caches counters with CLIENT TRACKING while others raise them. It learns of each change
 * within a few seconds in which its node runs (I41).
 */
final class CachingClients extends ConnectionWorkload {
  private static final int KEYS = 4;

  /**
   * The silence after which a node distrusts a primary, a renewal, and a margin for clock drift.
   */
  private static final Duration STALE_MAX =
      FeedSubscriptions.SILENCE_MAX.plus(FeedSubscriptions.RENEWAL).plusSeconds(1);

  private record Raised(long to, long acknowledgedNanos) {}

  private final Map<String, List<Raised>> writes = new TreeMap<>();
  private final Map<String, Long> cached = new TreeMap<>();
  private @Nullable SimulatedConnection cache;
  private boolean busy;

  CachingClients(Setup setup) {
    super(setup);
  }

  @Override
  void step(SimulatedConnection writer, SplittableRandom random, Runnable done) {
    check();
    String key = prefix + random.nextInt(KEYS);
    if (busy || random.nextInt(3) == 0) {
      List<String> keys =
          random.nextBoolean() ? List.of(key) : List.of(key, prefix + random.nextInt(KEYS));
      raise(writer, keys, done);
      return;
    }
    busy = true;
    Runnable idle =
        () -> {
          busy = false;
          done.run();
        };
    if (cache == null || cache.process() == null) {
      openCache(connect(random), idle);
    } else if (cached.containsKey(key)) {
      idle.run();
    } else {
      cache.send(
          "GET " + key,
          response -> {
            if (response.isApplied()) {
              cached.put(
                  key, hasValue(response) ? Long.parseLong(response.values().getFirst()) : 0);
            }
            idle.run();
          });
    }
  }

  private void raise(SimulatedConnection writer, List<String> keys, Runnable done) {
    Consumer<Response> note =
        response -> {
          for (int i = 0; response.isApplied() && i < keys.size(); i++) {
            writes
                .computeIfAbsent(keys.get(i), _ -> new ArrayList<>())
                .add(new Raised(Long.parseLong(response.values().get(i)), nowNanos()));
          }
          done.run();
        };
    List<String> commands = keys.stream().map(key -> "INCR " + key).toList();
    if (commands.size() == 1) {
      writer.send(commands.getFirst(), note);
    } else {
      writer.transaction(commands, note);
    }
  }

  private void openCache(SimulatedConnection connection, Runnable done) {
    cached.clear();
    cache = null;
    connection.receivePushes(push -> {
      if (connection.equals(cache)) {
        invalidate(push.subList(1, push.size()));
      }
    });
    connection.send(
        "CLIENT TRACKING ON",
        response -> {
          cache = response.isApplied() ? connection : null;
          done.run();
        });
  }

  private void invalidate(List<String> keys) {
    if (cached.keySet().removeIf(key -> keys.contains(key) || keys.contains(""))) {
      observed(Observation.CACHE_INVALIDATED);
    }
  }

  private void check() {
    NodeProcess node = cache == null ? null : cache.process();
    long staleBefore = nowNanos() - STALE_MAX.toNanos();
    if (node == null || node.pausedUntilNanos() > staleBefore) {
      return;
    }
    cached.forEach((key, value) -> {
      for (Raised write : writes.getOrDefault(key, List.of())) {
        if (write.to() > value && write.acknowledgedNanos() < staleBefore) {
          throw violation(
              Invariant.I41, "a cache still has " + key + " = " + value + " after " + write);
        }
      }
    });
  }

  @Override
  void audit(SimulatedConnection connection, Runnable done) {
    cluster
        .queue()
        .after(
            STALE_MAX.toNanos() + 1,
            () -> {
              check();
              done.run();
            });
  }
}
