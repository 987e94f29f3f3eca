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
   * measured, so a hot spot that fails no request is repeated with what it showed the nodes to
   * serve.
   *
   * @param prefix of the phases' names
   */
  static Controls play(
      HotSpotCluster cluster, String prefix, List<SegmentReport> segments, int writePercent)
      throws IOException, InterruptedException {
    int capacity = cluster.measureCapacity(segments, writePercent);
    PhasePlayer.Timing timing = PhasePlayer.Timing.unannounced(SECONDS);
    for (int attempt = 1; ; attempt++) {
      HotSpotRates rates = cluster.ratesFor(capacity, writePercent);
      try (PhasePlayer player = new PhasePlayer(cluster, rates)) {
        PhaseReport off = player.play(prefix + Phase.OFF, segments, timing);
        if (off.failed() > 0 || attempt == ATTEMPTS_MAX) {
          PhaseReport even = player.playEvenly(prefix + "even", timing);
          player.resumeMoves();
          return new Controls(rates, off, even);
        }
        capacity = rates.hot();
      }
    }
  }
}
