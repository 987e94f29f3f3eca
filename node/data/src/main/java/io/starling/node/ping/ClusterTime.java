package io.starling.node.ping;

import io.starling.node.ping.PingMessage.Pong;
import io.starling.node.replication.protocol.Now;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The wall time by which a node sets and expires deadlines: its own, unless a majority of the nodes
 * agree on another (docs/design/sick-machines.md#clocks). Their clocks are carried on this node's
 * monotonic one, so a step of its own is outvoted from the first reading on.
 *
 * <p>{@link #wallMillis} is safe in any thread. {@link Pings} serializes the other calls.
 */
public final class ClusterTime {
  /** Clocks that are no further apart agree. */
  public static final long TOLERANCE_MILLIS = 1000;

  /** A reading is uncertain by half of its round trip. */
  private static final long ROUND_TRIP_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /** A node that is away keeps its vote for so long, so that a restart leaves the majority. */
  private static final long VOTE_NANOS = Duration.ofMinutes(30).toNanos();

  /** Smaller changes of the majority's time are noise, which would make time go back and forth. */
  private static final long NOISE_MILLIS = 50;

  private final long originNanos;
  private final TreeMap<NodeId, Reading> readings = new TreeMap<>();
  private volatile @Nullable Majority majority;

  /** Offsets are wall times less the monotonic time since the origin. */
  private record Reading(long offsetMillis, long atNanos, boolean backed) {}

  /** The own offset is accepted from {@code lowest} to {@code highest}. */
  private record Majority(long offsetMillis, long lowest, long highest) {
    boolean accepts(long offset) {
      return offset >= lowest && offset <= highest;
    }
  }

  public ClusterTime(long nowNanos) {
    this.originNanos = nowNanos;
  }

  /** The time to use, given a reading of the machine's two clocks. */
  public long wallMillis(long monotonicNanos, long ownWallMillis) {
    Majority others = majority;
    if (others == null) {
      return ownWallMillis;
    }
    long elapsed = elapsedMillis(monotonicNanos);
    return others.accepts(ownWallMillis - elapsed) ? ownWallMillis : elapsed + others.offsetMillis;
  }

  /** Whether a majority agrees on a time without this node. */
  public boolean hasMajority() {
    return majority != null;
  }

  private long elapsedMillis(long monotonicNanos) {
    return (monotonicNanos - originNanos) / 1_000_000;
  }

  private long ownOffset(Now now) {
    return now.wallMillis() - elapsedMillis(now.monotonicNanos());
  }

  void observed(NodeId peer, Pong pong, long roundTripNanos, Now now) {
    if (roundTripNanos > ROUND_TRIP_NANOS_MAX) {
      return;
    }
    long atNanos = now.monotonicNanos() - roundTripNanos / 2;
    Reading reading =
        new Reading(pong.wallMillis() - elapsedMillis(atNanos), atNanos, pong.backed());
    Reading before = readings.put(peer, reading);
    if (before == null || Math.abs(before.offsetMillis - reading.offsetMillis) > TOLERANCE_MILLIS) {
      vote(now);
    }
  }

  /** Whether this node's own clock and those that agree with it are a majority without a peer. */
  boolean isBacked(NodeId without, Now now) {
    long own = ownOffset(now);
    long agreeing =
        readings.entrySet().stream()
            .filter(each -> !each.getKey().equals(without))
            .filter(each -> Math.abs(each.getValue().offsetMillis - own) <= TOLERANCE_MILLIS)
            .count();
    return 2 * (1 + agreeing) > readings.size() + (readings.containsKey(without) ? 1 : 2);
  }

  /** Finds the majority among the latest readings. */
  void vote(Now now) {
    readings.values().removeIf(each -> now.monotonicNanos() - each.atNanos > VOTE_NANOS);
    List<Long> group = largestAgreeingGroup();
    // A node that has just started may have heard only one peer, which speaks for the others.
    boolean isMajority =
        readings.size() == 1
            ? readings.firstEntry().getValue().backed
            : 2 * group.size() > readings.size() + 1;
    Majority before = majority;
    if (!isMajority) {
      majority = null;
      return;
    }
    long median = group.get((group.size() - 1) / 2);
    boolean steady = before != null && Math.abs(before.offsetMillis - median) <= NOISE_MILLIS;
    boolean outvoted = before != null && !before.accepts(ownOffset(now));
    long margin = outvoted ? TOLERANCE_MILLIS / 2 : TOLERANCE_MILLIS;
    majority =
        new Majority(
            before != null && steady ? before.offsetMillis : median,
            group.getFirst() - margin,
            group.getLast() + margin);
  }

  private List<Long> largestAgreeingGroup() {
    List<Long> offsets = readings.values().stream().map(Reading::offsetMillis).sorted().toList();
    List<Long> largest = List.of();
    for (int from = 0, to = 0; to < offsets.size(); to++) {
      while (offsets.get(to) - offsets.get(from) > TOLERANCE_MILLIS) {
        from++;
      }
      if (to + 1 - from > largest.size()) {
        largest = offsets.subList(from, to + 1);
      }
    }
    return largest;
  }
}
