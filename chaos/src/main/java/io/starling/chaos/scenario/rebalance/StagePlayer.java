package io.starling.chaos.scenario.rebalance;

import io.starling.chaos.harness.arena.Placement;
import io.starling.chaos.harness.arena.QuotaCluster;
import io.starling.chaos.harness.traffic.LoadScore;
import io.starling.chaos.harness.traffic.OpenLoop;
import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.chaos.harness.traffic.Timeline;
import io.starling.node.admin.StatusReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Scores the seconds of a running load, one stage after the other. A stage's action waits until all
 * requests of the stage before have ended, so it cannot fail any of them.
 */
final class StagePlayer {
  private final QuotaCluster nodes;
  private final OpenLoop load;
  private final PrintWriter progress;

  private Placement placement;
  private long shippedBytes;

  /** The first second of the present stage. */
  private int first;

  // Of the present stage. The score lags behind, since requests end after their second.
  private final List<List<Integer>> cpuPercents = new ArrayList<>();
  private LoadScore score = new LoadScore();

  /** What an operator, or an accident, does as a stage begins. */
  interface Action {
    void run() throws IOException, InterruptedException;
  }

  /**
   * @param goal is given the first node's status, and the stage's seconds so far
   * @param afterSeconds for which the stage is watched once it has reached the goal
   */
  record Stage(
      String name,
      Action action,
      BiPredicate<StatusReport, List<SecondReport>> goal,
      int secondsMax,
      int afterSeconds) {}

  /** The first stage begins with the next second. */
  StagePlayer(QuotaCluster nodes, OpenLoop load, PrintWriter progress)
      throws IOException, InterruptedException {
    this.nodes = nodes;
    this.load = load;
    this.progress = progress;
    placement = nodes.placement();
    shippedBytes = nodes.shippedBytes();
    first = load.nextSecond();
    load.sleepUntil(first);
    List<Integer> _ = nodes.sampleCpuPercents();
  }

  /** A stage in which nothing is done. */
  StageReport watch(String name, int seconds) throws IOException, InterruptedException {
    progress.println(name + ":");
    watchUntil(seconds);
    return finish(name, /* ended= */ true, cpuPercents.size());
  }

  StageReport play(Stage stage) throws IOException, InterruptedException {
    progress.println(stage.name() + ":");
    stage.action().run();
    boolean ended = false;
    while (!ended && cpuPercents.size() < stage.secondsMax()) {
      ended = watchSecond().filter(seen -> stage.goal().test(seen, score.timeline())).isPresent();
    }
    int seconds = cpuPercents.size();
    watchUntil(seconds + (ended ? stage.afterSeconds() : 0));
    return finish(stage.name(), ended, seconds);
  }

  private void watchUntil(int seconds) throws IOException, InterruptedException {
    while (cpuPercents.size() < seconds) {
      Optional<StatusReport> _ = watchSecond();
    }
  }

  private StageReport finish(String name, boolean ended, int seconds)
      throws IOException, InterruptedException {
    scoreUntil(first + cpuPercents.size());
    StageReport report = report(name, ended, seconds);
    report.failures().forEach((code, count) -> progress.printf("  %,d failed: %s%n", count, code));
    first += cpuPercents.size();
    cpuPercents.clear();
    score = new LoadScore();
    return report;
  }

  /**
   * Waits for the end of the present second; those that have passed already share its CPU sample.
   * The status is asked for in every stage, so that the control pays for it too.
   */
  private Optional<StatusReport> watchSecond() throws IOException, InterruptedException {
    int until = load.nextSecond();
    load.sleepUntil(until);
    List<Integer> percents = nodes.sampleCpuPercents();
    while (first + cpuPercents.size() < until) {
      cpuPercents.add(percents);
    }
    scoreUntil(Math.min(until, load.completeSeconds()));
    return nodes.operator().seenBy(nodes.members().getFirst(), /* withSegments= */ true);
  }

  private void scoreUntil(int end) throws IOException, InterruptedException {
    for (int at = score.timeline().size(); first + at < end; at++) {
      progress.println("  " + score.add(at, load.result(first + at), cpuPercents.get(at)).text());
    }
  }

  private StageReport report(String name, boolean ended, int seconds) throws IOException {
    Placement before = placement;
    long shippedBefore = shippedBytes;
    placement = nodes.placement();
    shippedBytes = nodes.shippedBytes();
    Timeline timeline = new Timeline(score.timeline());
    return new StageReport(
        name,
        ended,
        seconds,
        timeline.slowSeconds(),
        score.millis(50),
        score.millis(99),
        timeline.answered(),
        timeline.failed(),
        score.failures(),
        placement.rolesMovedSince(before),
        placement.copiesMovedSince(before),
        shippedBytes - shippedBefore,
        timeline.seconds());
  }
}
