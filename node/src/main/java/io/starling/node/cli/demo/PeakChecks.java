package io.starling.node.cli.demo;

import io.starling.node.cli.demo.ClusterObserver.Decision;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Judges what was observed before and during a peak. */
final class PeakChecks {
  /** The {@code node-threshold} of the demo's nodes. */
  static final double THRESHOLD = 0.75;

  /** A peak nearly triples the traffic. With much less, low utilisation would prove nothing. */
  private static final double RISE_MIN = 2;

  private PeakChecks() {}

  /**
   * The completed moves of one kind: the segment has left its primary, and that node's last
   * decision on it has that kind.
   *
   * @param decisions newest first
   * @param before the primary of each segment before the moves
   */
  static List<Decision> moves(
      String kind, List<Decision> decisions, List<String> before, List<String> now) {
    Map<Integer, Decision> last = new TreeMap<>();
    for (Decision decision : decisions) {
      int segment = decision.segment();
      if (segment >= 0
          && !decision.kind().equals("note")
          && decision.node().equals(before.get(segment))
          && !decision.node().equals(now.get(segment))) {
        last.putIfAbsent(segment, decision);
      }
    }
    return last.values().stream().filter(decision -> decision.kind().equals(kind)).toList();
  }

  static Check movedAhead(int segments) {
    return segments == 0
        ? new Check(false, "the forecast moved no segment before the sale.")
        : new Check(
            true,
            "the forecast moved %d segment%s before the sale."
                .formatted(segments, segments == 1 ? "" : "s"));
  }

  /** A node that reacts sheds until it is near its threshold, which can be on either side of it. */
  static Check relieved(int segments, Utilisation peak) {
    return new Check(
        segments > 0 && peak.max() < 1,
        "the load moved %d segment%s, and the busiest node is at %.0f%% of its capacity."
            .formatted(segments, segments == 1 ? "" : "s", 100 * peak.max()));
  }

  static Check absorbed(Utilisation normal, Utilisation peak) {
    double rise = peak.total() / normal.total();
    if (!Double.isFinite(rise) || rise < RISE_MIN) {
      return new Check(
          false,
          "traffic was only %.1f times normal; this machine may be too busy.".formatted(rise));
    }
    boolean below = peak.max() < THRESHOLD;
    return new Check(
        below,
        "at %.1f times the traffic, the busiest node averaged %.0f%%, %s the %.0f%% threshold."
            .formatted(rise, 100 * peak.max(), below ? "below" : "above", 100 * THRESHOLD));
  }
}
