package io.starling.chaos.evaluation.lapse;

import io.starling.chaos.evaluation.lapse.DayReport.PolicyDay;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.load.PacedLoad;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Plays one day to a cluster for each policy, to all of them at the same time: what else happens on
 * the machine happens to all.
 */
final class DayRun {
  /** Before the day begins nodes look at the past, as they have long done. */
  private static final long LEARNING_NANOS = TimeUnit.SECONDS.toNanos(60);

  private static final int HOUR_SECONDS = 3_600;
  private static final int SECONDS_TO_A_LINE = 30;
  private static final int SECONDS_TO_A_PLACEMENT = 5;

  private final ClusterOptions options;
  private final PlayedLoad load;
  private final Pace pace;
  private final PrintWriter progress;

  /**
   * How the day is played.
   *
   * @param speed played seconds in a second
   * @param rate calls a second when most is asked
   * @param lineBytesPerSecond that each node can send to its clients
   * @param warmUpSeconds before the day begins
   * @param seconds that the day lasts
   */
  record Pace(int speed, int rate, long lineBytesPerSecond, int warmUpSeconds, int seconds) {
    /** How long an hour of the played day takes. */
    int hourSeconds() {
      return HOUR_SECONDS / speed;
    }
  }

  DayRun(ClusterOptions options, PlayedLoad load, Pace pace, PrintWriter progress) {
    this.options = options;
    this.load = load;
    this.pace = pace;
    this.progress = progress;
  }

  /** What the day was like with each of them, in their order. */
  List<PolicyDay> play(List<DayPolicy> policies) throws IOException, InterruptedException {
    List<DayCluster> clusters = new ArrayList<>();
    try (PacedLoad clients = new PacedLoad()) {
      for (DayPolicy policy : policies) {
        progress.println("starting the cluster for policy " + policy);
        clusters.add(new DayCluster(options, policy, load, pace));
      }
      for (DayCluster cluster : clusters) {
        cluster.prepare();
      }
      return playTo(clusters, clients);
    } finally {
      clusters.forEach(DayCluster::close);
    }
  }

  private List<PolicyDay> playTo(List<DayCluster> clusters, PacedLoad clients)
      throws IOException, InterruptedException {
    progress.println("replay starts in " + pace.warmUpSeconds() + " s");
    long beginsAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(pace.warmUpSeconds());
    long beginsAtMillis =
        System.currentTimeMillis() + TimeUnit.SECONDS.toMillis(pace.warmUpSeconds());
    Schedule schedule = new Schedule(load, pace.speed(), pace.rate(), beginsAt);
    clusters.forEach(cluster -> cluster.call(clients, schedule));
    sleepUntil(beginsAt - LEARNING_NANOS);
    for (DayCluster cluster : clusters) {
      cluster.tellThePast(beginsAtMillis);
    }
    sleepUntil(beginsAt);
    for (DayCluster cluster : clusters) {
      cluster.begin();
    }
    attend(clusters, schedule);
    List<PolicyDay> days = new ArrayList<>();
    for (DayCluster cluster : clusters) {
      days.add(cluster.day(beginsAtMillis));
    }
    clients.finish();
    return days;
  }

  private void attend(List<DayCluster> clusters, Schedule schedule)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    for (int second = 1; second <= pace.seconds(); second++) {
      sleepUntil(began + TimeUnit.SECONDS.toNanos(second));
      double hour = (schedule.played(System.nanoTime()) - load.playedDay()) / HOUR_SECONDS;
      List<String> seen = new ArrayList<>();
      for (DayCluster cluster : clusters) {
        seen.add(cluster.look(hour));
      }
      if (second % SECONDS_TO_A_PLACEMENT == 0) {
        clusters.forEach(cluster -> cluster.askForPrimaries(schedule));
      }
      if (second % SECONDS_TO_A_LINE == 0) {
        clusters.forEach(DayCluster::askForDecisions);
        progress.println(
            "%05.2f h, busiest node (violation-seconds): %s"
                .formatted(hour, String.join(", ", seen)));
      }
    }
  }

  private static void sleepUntil(long nanos) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(nanos - System.nanoTime());
  }
}
