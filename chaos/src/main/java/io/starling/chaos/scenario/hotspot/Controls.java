package io.starling.chaos.scenario.hotspot;

import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.util.List;

/** The rates of a cluster, and the two phases with moves paused that show them to be right. */
record Controls(HotSpotRates rates, PhaseReport off, PhaseReport even) {
  private static final int SECONDS = 10;
  private static final int ATTEMPTS_MAX = 3;

  /**
   * Plays both, and resumes moves. Compilers can take much of a quota while the capacity is
   * measured, so a hot spot that no longer fails requests at its end is repeated at a higher rate.
   *
   * @param prefix of the phases' names
   * @param spread the segments that get the hot rate in the even control
   */
  static Controls play(
      HotSpotCluster cluster,
      String prefix,
      List<SegmentReport> segments,
      List<SegmentReport> spread,
      int writePercent)
      throws IOException, InterruptedException {
    int capacity = cluster.measureCapacity(segments, writePercent);
    PhasePlayer.Timing timing = PhasePlayer.Timing.unannounced(SECONDS);
    for (int attempt = 1; ; attempt++) {
      HotSpotRates rates = cluster.ratesFor(capacity, writePercent);
      try (PhasePlayer player = new PhasePlayer(cluster, rates)) {
        PhaseReport off = player.play(prefix + Phase.OFF, segments, timing);
        if (off.timeline().getLast().failed() > 0 || attempt == ATTEMPTS_MAX) {
          PhaseReport even = player.play(prefix + "even", spread, timing);
          player.resumeMoves();
          return new Controls(rates, off, even);
        }
      }
      capacity = Math.max(rates.hot(), cluster.measureCapacity(segments, writePercent));
    }
  }
}
