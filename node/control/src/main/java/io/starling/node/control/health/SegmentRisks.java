package io.starling.node.control.health;

import io.starling.forecast.risk.SegmentHealth;
import io.starling.forecast.risk.SegmentRisk;
import io.starling.node.load.DemandCount;
import io.starling.node.load.ObservedSegment;
import io.starling.node.load.SegmentObserver;
import java.util.Collection;
import java.util.TreeMap;

/**
 * How much trouble each segment is in that this node leads: demand, latency of writes, requests
 * that wait, and refusals, each beside what the segment has at this time of day. What that is, is
 * remembered while others lead: roles come back, and learning takes minutes.
 */
public final class SegmentRisks implements SegmentObserver {
  /** Of a single second: trouble of a moment moves nothing. */
  private static final double SHARE_OF_SECOND = 0.1;

  private final TreeMap<Integer, Watched> segments = new TreeMap<>();

  private record Watched(SegmentRisk model, double risk) {}

  @Override
  public void observed(ObservedSegment between) {
    int segment = between.now().segment();
    if (!between.now().primary()) {
      segments.computeIfPresent(segment, (same, known) -> new Watched(known.model(), 0));
      return;
    }
    Watched known = segments.computeIfAbsent(segment, _ -> new Watched(new SegmentRisk(), 0));
    double risk = known.model().take(between.untilMillis() / 1000, health(between));
    segments.put(
        segment,
        new Watched(known.model(), known.risk() + SHARE_OF_SECOND * (risk - known.risk())));
  }

  private static SegmentHealth health(ObservedSegment between) {
    DemandCount asked = between.now().count().since(between.before().count());
    double commands = asked.reads() + asked.writes() + asked.turnedAway();
    double waitedNanos = between.now().commitNanos() - between.before().commitNanos();
    return new SegmentHealth(
        commands / between.seconds(),
        asked.writes() > 0 ? Math.max(0, waitedNanos) / 1e6 / asked.writes() : Double.NaN,
        between.now().waiting(),
        asked.turnedAway() / between.seconds());
  }

  /** 0 to 1 over the last seconds; 0 if this node does not lead the segment. */
  public double of(int segment) {
    Watched known = segments.get(segment);
    return known == null ? 0 : known.risk();
  }

  /** Forgets all but these. */
  public void retain(Collection<Integer> held) {
    segments.keySet().retainAll(held);
  }
}
