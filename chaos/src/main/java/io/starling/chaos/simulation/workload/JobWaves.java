package io.starling.chaos.simulation.workload;
import java.util.ArrayDeque;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.util.SplittableRandom;
import java.time.Duration;
import java.util.List;
import io.starling.chaos.simulation.check.Invariant;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.cluster.NodeProcess;


/**
 * One client fills a queue with jobs, and empties it again, in transactions that meet at one key.
 * So its node finds a group to form, and segments grow and shrink. The queue has exactly the jobs
 * whose data exists (I22).
 */
final class JobWaves extends ConnectionWorkload {
  private static final Duration PAUSE = Duration.ofMillis(60);
  private static final Duration FILLING = Duration.ofSeconds(12);
  private static final String DATA = "x".repeat(100);

  private final Deque<Long> jobs = new ArrayDeque<>();
  private @Nullable SimulatedConnection client;
  private long nextJob;
  private boolean stopped;

  JobWaves(Setup setup) {
    super(setup);
  }

  /** It keeps its own pace, so the first step lasts until the workloads stop. */
  @Override
  void step(SimulatedConnection connection, SplittableRandom random, Runnable done) {
    if (client == null) {
      client = connection;
      connection.stayWithNode();
      next(connection, done);
    } else {
      done.run();
    }
  }

  @Override
  void stop() {
    stopped = true;
  }

  private void next(SimulatedConnection connection, Runnable done) {
    if (stopped) {
      done.run();
      return;
    }
    boolean fills = nowNanos() / FILLING.toNanos() % 3 == 0 || jobs.isEmpty();
    long job = fills ? nextJob++ : jobs.remove();
    connection.transaction(
        fills
            ? List.of("SET " + keyOf(job) + " " + DATA, "RPUSH " + prefix + "queue " + job)
            : List.of("DEL " + keyOf(job), "LREM " + prefix + "queue 1 " + job),
        response -> {
          if (fills ? response.fate() != Fate.NOT_APPLIED : !response.isApplied()) {
            jobs.add(job);
          }
          if (!fills && response.isApplied() && response.values().stream().distinct().count() > 1) {
            throw violation(Invariant.I22, "job " + job + " had only its data, or only its place");
          }
          cluster.queue().after(PAUSE.toNanos(), () -> next(connection, done));
        });
  }

  private String keyOf(long job) {
    return prefix + "job:" + job;
  }
}
