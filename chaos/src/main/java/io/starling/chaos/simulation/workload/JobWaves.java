package io.starling.chaos.simulation.workload;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One client fills a queue with jobs, and empties it again, in transactions that meet at one key.
 * So its node finds a group to form, and segments grow and shrink. The queue has exactly the jobs
 * whose data exists (I22).
 */
final class JobWaves extends ConnectionWorkload {
  private static final Duration PAUSE = Duration.ofMillis(400);
  private static final Duration BUSY_PAUSE = Duration.ofMillis(30);
  private static final Duration WAVE = Duration.ofSeconds(60);
  private static final Duration FULL_UNTIL = Duration.ofSeconds(18);

  private static final int FEW_JOBS = 3;
  private static final int MANY_JOBS = 60;
  private static final int REMOVALS_AT_ONCE = 8;
  private static final String DATA = "x".repeat(300);

  private final Deque<Long> jobs = new ArrayDeque<>();
  private @Nullable SimulatedConnection client;
  private int jobsMax;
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
      jobsMax = random.nextBoolean() ? FEW_JOBS : MANY_JOBS;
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
    Duration phase = Duration.ofNanos(nowNanos() % WAVE.toNanos());
    int wanted = phase.compareTo(FULL_UNTIL) < 0 ? jobsMax : 1;
    Duration pause = wanted > 1 || jobs.size() > REMOVALS_AT_ONCE ? BUSY_PAUSE : PAUSE;
    Runnable goOn = () -> cluster.queue().after(pause.toNanos(), () -> next(connection, done));
    if (jobs.size() <= wanted) {
      add(connection, goOn);
    } else {
      remove(connection, goOn);
    }
  }

  private void add(SimulatedConnection connection, Runnable then) {
    long job = nextJob++;
    jobs.add(job);
    connection.transaction(
        List.of("SET " + keyOf(job) + " " + DATA, "RPUSH " + prefix + "queue " + job),
        response -> then.run());
  }

  private void remove(SimulatedConnection connection, Runnable then) {
    List<Long> oldest = jobs.stream().limit(REMOVALS_AT_ONCE).toList();
    connection.transaction(
        oldest.stream()
            .flatMap(job -> Stream.of("DEL " + keyOf(job), "LREM " + prefix + "queue 1 " + job))
            .toList(),
        response -> {
          List<String> removed = response.values();
          for (int i = 0; response.isApplied() && i < removed.size(); i += 2) {
            long job = jobs.remove();
            if (!removed.get(i).equals(removed.get(i + 1))) {
              throw violation(
                  Invariant.I22, "job " + job + " had only its data, or only its place");
            }
          }
          then.run();
        });
  }

  private String keyOf(long job) {
    return prefix + "job:" + job;
  }
}
