package io.starling.chaos.benchmark.comparison;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Has contestants do the same task in turn, round by round. */
final class Contest {
  private final Pace pace;
  private final PrintWriter progress;

  /**
   * @param progress told of each measurement
   */
  Contest(Pace pace, PrintWriter progress) {
    this.pace = pace;
    this.progress = progress;
  }

  /**
   * What a contestant came to.
   *
   * @param tool that put the load on it
   * @param rounds in their order
   */
  record Standing(String contestant, String tool, List<Measurement> rounds) {}

  /** How it was measured, for the reader of a table. */
  String terms() {
    return String.format(
        Locale.ROOT,
        "Medians of %d interleaved rounds of %d s, after a warm-up of %d s.",
        pace.rounds(),
        pace.round().toSeconds(),
        pace.warmUp().toSeconds());
  }

  /** Measures every operation and adds the results to the table. */
  void compare(List<Contestant> contestants, int clients, int pipeline, StandingsTable table)
      throws IOException, InterruptedException {
    for (Operation operation : Operation.values()) {
      Task task = new Task(operation, clients, pipeline);
      table.add(task, run(task, contestants));
    }
  }

  /** Measures one task. The standings are in the order of the contestants. */
  private List<Standing> run(Task task, List<Contestant> contestants)
      throws IOException, InterruptedException {
    List<Standing> standings = new ArrayList<>();
    for (Contestant contestant : contestants) {
      warmUp(contestant, task);
      standings.add(new Standing(contestant.name(), contestant.tool().name(), new ArrayList<>()));
    }
    for (int round = 1; round <= pace.rounds(); round++) {
      for (int i = 0; i < contestants.size(); i++) {
        Measurement measured = contestants.get(i).measure(task, pace.round());
        report(round, task, contestants.get(i), measured);
        standings.get(i).rounds().add(measured);
      }
    }
    return standings;
  }

  private void report(int round, Task task, Contestant contestant, Measurement measured) {
    progress.printf(
        Locale.ROOT,
        "%s x %d, round %d, %s, %s: %,.0f/s, p50 %.2f ms, p99 %.2f ms, %.2f us CPU/op%n",
        task.operation(),
        task.pipeline(),
        round,
        contestant.tool().name(),
        contestant.name(),
        measured.perSecond(),
        measured.p50Millis(),
        measured.p99Millis(),
        measured.cpuMicros());
  }

  /** A tool that takes a request count ends early while its server is still getting faster. */
  private void warmUp(Contestant contestant, Task task) throws IOException, InterruptedException {
    long end = System.nanoTime() + pace.warmUp().toNanos();
    Duration left = pace.warmUp();
    do {
      contestant.measure(task, left);
      left = Duration.ofNanos(end - System.nanoTime()).truncatedTo(ChronoUnit.SECONDS);
    } while (left.isPositive());
  }
}
