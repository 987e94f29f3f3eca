package io.starling.chaos.evaluation.lapse;

import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.forecast.LoggedLoad;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Tells the nodes what there was before the played day, as if they had lived it at its speed. */
final class PastDays {
  private static final long MINUTE_MILLIS = 60_000;

  private final PlayedLoad load;
  private final double speed;
  private final double rateAtPeak;

  PastDays(PlayedLoad load, double speed, double rateAtPeak) {
    this.load = load;
    this.speed = speed;
    this.rateAtPeak = rateAtPeak;
  }

  /**
   * Has the primary of each segment know its past, but for the minute that is not over.
   *
   * @param beginsAtMillis when the played day begins
   */
  void tell(Operator operator, List<ServerProcess> nodes, long beginsAtMillis) throws IOException {
    StatusReport status =
        operator
            .seenBy(nodes.getFirst(), /* withSegments= */ true)
            .orElseThrow(() -> new IOException("the first node does not respond"));
    Map<String, ServerProcess> byId = operator.byId();
    LoggedLoad log = log(beginsAtMillis);
    for (SegmentReport segment : status.segments()) {
      String history = Base64.getEncoder().encodeToString(log.history(segment.segment()));
      String _ =
          operator.tell(
              Objects.requireNonNull(byId.get(segment.primary())),
              "history-import",
              Map.of("segment", Integer.toString(segment.segment()), "history", history));
    }
  }

  private LoggedLoad log(long beginsAtMillis) {
    long nowMillis = System.currentTimeMillis();
    LoggedLoad log = new LoggedLoad(nowMillis);
    double playedMillisOfMinute = speed * MINUTE_MILLIS;
    long minutes = (long) (1_000.0 * load.playedFrom() / playedMillisOfMinute);
    for (long ago = minutes; beginsAtMillis - (ago - 1) * MINUTE_MILLIS <= nowMillis; ago--) {
      long atMillis = beginsAtMillis - ago * MINUTE_MILLIS;
      // The history keeps minutes of the clock, and what it holds of one is what was played in it.
      long fromMillis = Math.floorDiv(atMillis, MINUTE_MILLIS) * MINUTE_MILLIS;
      for (long millis = 500; millis < MINUTE_MILLIS; millis += 1_000) {
        double second = load.playedFrom() - speed * (beginsAtMillis - fromMillis - millis) / 1_000;
        addSecond(log, atMillis, Math.max(0, second));
      }
    }
    return log;
  }

  /** The calls of the one real second in which this one is played. */
  private void addSecond(LoggedLoad log, long atMillis, double second) {
    double calls = rateAtPeak * load.total(second);
    for (int segment = 0; segment < load.segments(); segment++) {
      boolean _ = log.add(segment, atMillis, calls * load.share(segment, second));
    }
  }
}
