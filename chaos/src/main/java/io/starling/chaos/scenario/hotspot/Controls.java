package io.starling.chaos.scenario.hotspot;

import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.util.List;

/** The rates of a cluster, and the two phases with moves paused that show them to be right. */
record Controls(HotSpotRates rates, PhaseReport off, PhaseReport even) {
  static final int SECONDS = 10;

  private static final int ATTEMPTS_MAX = 3;

  /**
   * @param prefix of the phases' names
   * @param spread the segments that get the hot rate in the even control
   * @param offSeconds if more than usual, the hot spot is repeated that long once its rate is found
   */
  record Plan(
      String prefix,
      List<SegmentReport> segments,
      List<SegmentReport> spread,
      int writePercent,
      int offSeconds) {}

  /**
   * Plays both, and resumes moves. Compilers can take much of a quota while the capacity is
   * measured, so a hot spot that no longer fails requests at its end is repeated at a higher rate.
   */
  static Controls play(HotSpotCluster cluster, Plan plan) throws IOException, InterruptedException {
    List<SegmentReport> segments = plan.segments();
    String offName = plan.prefix() + Phase.OFF;
    int capacity = cluster.measureCapacity(segments, plan.writePercent());
    PhasePlayer.Timing timing = PhasePlayer.Timing.unannounced(SECONDS);
    for (int attempt = 1; ; attempt++) {
      HotSpotRates rates = cluster.ratesFor(capacity, plan.writePercent());
      try (PhasePlayer player = new PhasePlayer(cluster, rates)) {
        PhaseReport off = player.play(offName, segments, timing);
        if (off.timeline().getLast().failed() > 0 || attempt == ATTEMPTS_MAX) {
          if (plan.offSeconds() > SECONDS) {
            off = player.play(offName, segments, PhasePlayer.Timing.unannounced(plan.offSeconds()));
          }
          PhaseReport even = player.play(plan.prefix() + "even", plan.spread(), timing);
          player.resumeMoves();
          return new Controls(rates, off, even);
        }
      }
      capacity = Math.max(rates.hot(), cluster.measureCapacity(segments, plan.writePercent()));
    }
  }
}
