package io.starling.node.control.health;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.ping.RecentValues;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The round trip that this node would need, as primary, to reach a majority: the median over the
 * segments that it holds.
 */
public final class MajorityTime {
  /** A machine that is short of CPU, as when many nodes start on it, delays every answer. */
  private static final int ROUNDS_TO_CONFIRM = 60;

  private final NodeId self;
  private long roundsHigher;
  private int millis;

  public MajorityTime(NodeId self) {
    this.self = self;
  }

  /**
   * A segment with an unmeasured member does not count, so an outage changes nothing.
   *
   * @param distances to the peers that are measured, in milliseconds
   * @param saturated whether this node's own queues may be in them; the time then only falls
   * @param lagMillis the longest recent delay of this node's event loops
   */
  public void observe(
      List<Configuration> segments,
      Map<NodeId, Integer> distances,
      boolean saturated,
      double lagMillis) {
    if (millis == 1 && distances.values().stream().allMatch(each -> each <= 1)) {
      return;
    }
    List<Integer> times = new ArrayList<>();
    for (Configuration segment : segments) {
      if (segment.hasMember(self) && distances.keySet().containsAll(segment.othersThan(self))) {
        times.add(of(segment, distances));
      }
    }
    if (times.isEmpty()) {
      return;
    }
    int measured = Math.max(1, RecentValues.medianOf(times));
    // Small changes are ignored, so that a node near the limit is not far and near in turn.
    boolean differs = 4 * Math.abs(measured - millis) > millis;
    roundsHigher = differs && measured > millis ? roundsHigher + 1 : 0;
    boolean credible =
        measured < FarNodes.EXTRA_MILLIS
            || (!saturated && (measured > lagMillis || roundsHigher >= ROUNDS_TO_CONFIRM));
    if (differs && (measured < millis || credible)) {
      millis = measured;
    }
  }

  private int of(Configuration segment, Map<NodeId, Integer> distances) {
    return segment.othersThan(self).stream()
        .mapToInt(member -> Objects.requireNonNull(distances.get(member)))
        .sorted()
        .limit(segment.majority() - 1L)
        .max()
        .orElse(0);
  }

  /** At least 1; 0 until it is known. */
  public int millis() {
    return millis;
  }
}
