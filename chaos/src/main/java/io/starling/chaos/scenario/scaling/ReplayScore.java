package io.starling.chaos.scenario.scaling;

import io.starling.chaos.harness.traffic.LoadScore;
import io.starling.chaos.harness.traffic.Timeline;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds up what the nodes did in the seconds of one replay. */
final class ReplayScore {
  static final int OVERLOADED_PERCENT = 90;

  private int seconds;
  private int overloaded;
  private @Nullable Integer orderedSecond;
  private @Nullable Integer filledSecond;

  /**
   * Adds the next second.
   *
   * @param cpuPercents each node's use of its quota. The last is the spare, which counts once it
   *     has a primary role
   */
  void add(List<Integer> cpuPercents, SpareWatch.State spare) {
    seconds++;
    int serving = cpuPercents.size() - (spare.primaries() > 0 ? 0 : 1);
    overloaded += Collections.max(cpuPercents.subList(0, serving)) > OVERLOADED_PERCENT ? 1 : 0;
    if (filledSecond == null && spare.isFilled()) {
      filledSecond = seconds;
    }
  }

  void ordered() {
    orderedSecond = seconds;
  }

  boolean isOrdered() {
    return orderedSecond != null;
  }

  ReplayReport.Row row(
      ReplayPolicy policy, LoadScore requests, long acknowledgedWrites, long lostKeys) {
    Timeline timeline = new Timeline(requests.timeline());
    return new ReplayReport.Row(
        policy.toString(),
        overloaded,
        timeline.slowSeconds(),
        requests.millis(50),
        requests.millis(99),
        timeline.answered(),
        timeline.failed(),
        orderedSecond,
        filledSecond,
        acknowledgedWrites,
        lostKeys,
        timeline.seconds());
  }
}
