package io.starling.node.control.scaling;

import io.starling.gossip.status.ScalingReport;
import io.starling.gossip.status.ScalingReport.EventLoad;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.load.NodeLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.node.shard.SegmentSnapshot;
import java.util.List;

/** Builds this node's {@link ScalingReport}. Events count at once, without a fitted forecast. */
public final class ScalingReporter {
  /** Listing the events of every segment is too slow for every report. */
  private static final long REFRESH_MILLIS = 5_000;

  private List<EventLoad> events = List.of();
  private long refreshedMillis;
  private long edition;

  public ScalingReport report(
      NodeLoad load, List<SegmentSnapshot> segments, Announcements announced, long nowMillis) {
    if (edition != announced.edition() || Math.abs(nowMillis - refreshedMillis) >= REFRESH_MILLIS) {
      edition = announced.edition();
      refreshedMillis = nowMillis;
      // Only a primary sees the keys of all requests. A node without one judges by its backups.
      boolean leads = load.segments().stream().anyMatch(SegmentLoad::primary);
      EventMix mix = new EventMix(nowMillis);
      for (SegmentLoad segment : load.segments()) {
        if (segment.primary() || !leads) {
          mix.add(
              segment.recent().here().cpu(),
              announced.of(
                  segment.segment(),
                  nowMillis - EventMix.PAST_MILLIS,
                  nowMillis + EventMix.FUTURE_MILLIS));
        }
      }
      events = mix.nearest(ScalingReport.EVENTS_MAX);
    }
    return new ScalingReport(
        segments.stream()
            .filter(segment -> !segment.member())
            .mapToLong(SegmentSnapshot::bytes)
            .sum(),
        events);
  }
}
