package io.starling.node.ping;

import io.starling.node.ping.PingMessage.Pong;
import io.starling.node.ping.PingMessage.Trust;
import io.starling.node.replication.protocol.Now;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The wall time by which a node sets and expires deadlines (docs/design/sick-machines.md#clocks):
 * that of the largest group of trusted clocks that agree. Other clocks are carried on this node's
 * monotonic one, so a step of its own has no effect from the first reading on.
 *
 * <ul>
 *   <li>trusted -> distrusted: the clock steps, or disagrees with the chosen group.
 *   <li>distrusted -> trusted: it agrees with that group or with a quorum, or steps back to the
 *       time in use.
 * </ul>
 *
 * <p>{@link #wallMillis} and {@link #distrust} are safe in any thread. {@link Pings} serializes the
 * other calls.
 */
public final class ClusterTime {
  /** Clocks that are no further apart agree. */
  public static final long TOLERANCE_MILLIS = 1000;

  /** A distrusted clock must come this close, so that it does not flap. */
  private static final long RETURN_MILLIS = TOLERANCE_MILLIS / 2;

  /** A reading is uncertain by half of its round trip. */
  private static final long ROUND_TRIP_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /** A node that is away keeps its vote for so long, so that a restart leaves the majority. */
  private static final long VOTE_NANOS = Duration.ofMinutes(30).toNanos();

  /** A peer that has answered within this time is present. */
  private static final long PRESENT_NANOS = Duration.ofSeconds(5).toNanos();

  /** Smaller changes of the chosen time are noise, which would make time go back and forth. */
  private static final long NOISE_MILLIS = 50;

  /** The rates of a machine's two clocks differ by one part in so many at most. */
  private static final long DRIFT_ONE_IN = 50;

  /** How often the time in a {@link Distrust} is renewed. */
  private static final long RENEW_MILLIS = 10_000;

  private final long originNanos;
  private final TreeMap<NodeId, Reading> readings = new TreeMap<>();
  private volatile @Nullable Choice choice;
  private volatile @Nullable Distrust distrust;
  private int quorum = 2;
  private long driftMillis;
  private Now voted;

  /**
   * Offsets are wall times less the monotonic time since the origin, and less the drift.
   *
   * @param usedMillis the offset of the time that the peer uses
   */
  private record Reading(
      long offsetMillis, long usedMillis, long atNanos, Trust trust, boolean backed) {
    boolean isPresent(Now now) {
      return now.monotonicNanos() - atNanos <= PRESENT_NANOS;
    }

    boolean isWithin(long millis, long offset) {
      return Math.abs(offsetMillis - offset) <= millis;
    }
  }

  /** The offset in use, with the drift. An own one within the margin takes its place. */
  private record Choice(long offsetMillis, long marginMillis) {
    boolean accepts(long offset) {
      return Math.abs(offset - offsetMillis) <= marginMillis;
    }
  }

  /**
   * @param now by the machine's own clocks, as in all other calls
   * @param stored the last {@link #distrust} of an earlier process
   */
  public ClusterTime(Now now, @Nullable Distrust stored) {
    this.originNanos = now.monotonicNanos();
    this.voted = now;
    this.distrust = stored;
    if (stored != null) {
      this.choice = new Choice(stored.estimate(now.wallMillis()), RETURN_MILLIS);
    }
  }

  /** The time to use, given a reading of the machine's two clocks. */
  public long wallMillis(long monotonicNanos, long ownWallMillis) {
    Choice chosen = choice;
    if (chosen == null) {
      return ownWallMillis;
    }
    long elapsed = elapsedMillis(monotonicNanos);
    return chosen.accepts(ownWallMillis - elapsed) ? ownWallMillis : elapsed + chosen.offsetMillis;
  }

  /** What to store for the next process; null while the clock is trusted. It changes rarely. */
  public @Nullable Distrust distrust() {
    return distrust;
  }

  private long elapsedMillis(long monotonicNanos) {
    return (monotonicNanos - originNanos) / 1_000_000;
  }

  private long offset(long monotonicNanos, long wallMillis) {
    return wallMillis - elapsedMillis(monotonicNanos) - driftMillis;
  }

  private long ownOffset(Now now) {
    return offset(now.monotonicNanos(), now.wallMillis());
  }

  private long errorMillis(Now now) {
    return now.wallMillis() - wallMillis(now.monotonicNanos(), now.wallMillis());
  }

  Pong answer(NodeId peer, long sentNanos, Now now) {
    long error = errorMillis(now);
    boolean trusted = distrust == null && error == 0;
    return new Pong(
        sentNanos,
        now.wallMillis(),
        trusted && isBacked(peer, ownOffset(now)),
        trusted ? Trust.TRUSTED : Trust.DISTRUSTED,
        error);
  }

  /** Whether the own clock and those that agree with it are a majority without a peer. */
  private boolean isBacked(NodeId without, long own) {
    Reading theirs = readings.get(without);
    if (theirs != null
        && theirs.trust == Trust.UNKNOWN
        && !theirs.isWithin(TOLERANCE_MILLIS, own)) {
      // Its clock has lost the vote, and its release follows a single peer only on this word.
      return true;
    }
    long agreeing =
        readings.entrySet().stream()
            .filter(each -> !each.getKey().equals(without))
            .filter(each -> each.getValue().isWithin(TOLERANCE_MILLIS, own))
            .count();
    return 2 * (1 + agreeing) > readings.size() + (theirs == null ? 2 : 1);
  }

  void observed(NodeId peer, Pong pong, long roundTripNanos, Now now) {
    Reading before = readings.get(peer);
    long atNanos = now.monotonicNanos() - roundTripNanos / 2;
    long used = offset(atNanos, pong.wallMillis() - pong.errorMillis());
    if (roundTripNanos > ROUND_TRIP_NANOS_MAX) {
      if (before != null && before.isPresent(now)) {
        return;
      }
      // A slow answer proves only as much of a difference as its round trip cannot explain.
      long doubt = roundTripNanos / 2_000_000;
      used = Math.clamp(ownOffset(now) - errorMillis(now), used - doubt, used + doubt);
    }
    Reading reading =
        new Reading(used + pong.errorMillis(), used, atNanos, pong.trust(), pong.backed());
    readings.put(peer, reading);
    // After a pause of either machine, each would count the absent nodes' votes for itself.
    boolean contested =
        reading.backed
            && reading.trust == Trust.TRUSTED
            && !reading.isWithin(TOLERANCE_MILLIS, ownOffset(now))
            && readings.values().removeIf(each -> !each.isPresent(now));
    if (contested
        || before == null
        || before.trust != reading.trust
        || !before.isPresent(now)
        || !before.isWithin(TOLERANCE_MILLIS, reading.offsetMillis)) {
      vote(now);
    }
  }

  /**
   * Call it regularly.
   *
   * @param members how many nodes are alive, this one included
   */
  void tick(int members, Now now) {
    quorum = Math.max(2, members / 2 + 1);
    vote(now);
  }

  private void vote(Now now) {
    boolean stepped = takeStep(now);
    readings.values().removeIf(each -> now.monotonicNanos() - each.atNanos > VOTE_NANOS);
    long own = ownOffset(now);
    if (readings.isEmpty() && distrust == null) {
      choice = null;
      return;
    }
    Choice before = choice;
    long used = before == null ? own : before.offsetMillis - driftMillis;
    List<Reading> group = chosenGroup(candidates(stepped, used, now), now);
    if (group.isEmpty()) {
      follow(earliestInUse(used, now), now);
      return;
    }
    long margin = distrust == null ? TOLERANCE_MILLIS : RETURN_MILLIS;
    if (group.stream().anyMatch(each -> each.isWithin(margin, own))) {
      choice = new Choice(own + driftMillis, TOLERANCE_MILLIS);
      distrust = null;
    } else {
      long median = group.get((group.size() - 1) / 2).offsetMillis;
      follow(Math.abs(median - used) <= NOISE_MILLIS ? used : median, now);
    }
  }

  /**
   * Whether the own clock has stepped since the last vote. What it gains slowly on the monotonic
   * one is drift, which all carried times share, so that they stay right for long.
   */
  private boolean takeStep(Now now) {
    long gained = ownOffset(now) - ownOffset(voted);
    long passed = Math.abs(now.monotonicNanos() - voted.monotonicNanos()) / 1_000_000;
    voted = now;
    Choice before = choice;
    if (Math.abs(gained) > passed / DRIFT_ONE_IN + 1) {
      return before != null && Math.abs(gained) > TOLERANCE_MILLIS;
    }
    driftMillis += gained;
    if (before != null) {
      choice = new Choice(before.offsetMillis + gained, before.marginMillis);
    }
    return false;
  }

  /** The clocks that may give the time, in the order of their offsets. */
  private List<Reading> candidates(boolean stepped, long used, Now now) {
    long own = ownOffset(now);
    boolean suspect = stepped || distrust != null;
    boolean confirmed =
        suspect
            && 1 + readings.values().stream().filter(each -> confirms(each, now)).count()
                >= quorum();
    List<Reading> candidates = new ArrayList<>();
    for (Reading each : readings.values()) {
      if (each.trust != Trust.DISTRUSTED || (confirmed && confirms(each, now))) {
        candidates.add(each);
      }
    }
    if (!suspect || confirmed || (stepped && Math.abs(own - used) <= RETURN_MILLIS)) {
      candidates.add(new Reading(own, own, now.monotonicNanos(), Trust.TRUSTED, false));
    }
    candidates.sort(Comparator.comparingLong(Reading::offsetMillis));
    return candidates;
  }

  private boolean confirms(Reading peer, Now now) {
    long margin = peer.trust == Trust.DISTRUSTED ? TOLERANCE_MILLIS : RETURN_MILLIS;
    return peer.isPresent(now) && peer.isWithin(margin, ownOffset(now));
  }

  /** It does not fall while nodes are away, or a few equally wrong clocks would be a quorum. */
  private int quorum() {
    Distrust known = distrust;
    return known == null ? quorum : Math.max(quorum, known.quorum());
  }

  /**
   * Only this node knows the votes of absent ones. Once it distrusts its clock, it cannot win a
   * trusted peer over with them, so it takes that peer's time if it is the earlier.
   */
  private List<Reading> chosenGroup(List<Reading> sorted, Now now) {
    List<Reading> best = bestGroup(sorted, now);
    if (distrust == null || best.stream().anyMatch(each -> each.isPresent(now))) {
      return best;
    }
    List<Reading> present =
        bestGroup(sorted.stream().filter(each -> each.isPresent(now)).toList(), now);
    return !present.isEmpty() && present.getFirst().offsetMillis < best.getFirst().offsetMillis
        ? present
        : best;
  }

  /** Of equally good groups, the earliest. */
  private static List<Reading> bestGroup(List<Reading> sorted, Now now) {
    // A node that has just started may have heard only one peer, which speaks for its majority.
    Comparator<List<Reading>> merit =
        Comparator.<List<Reading>>comparingInt(List::size)
            .thenComparing(group -> group.stream().anyMatch(Reading::backed))
            .thenComparing(group -> group.stream().anyMatch(each -> each.isPresent(now)));
    List<Reading> best = List.of();
    for (int from = 0, to = 0; to < sorted.size(); to++) {
      while (!sorted.get(from).isWithin(TOLERANCE_MILLIS, sorted.get(to).offsetMillis)) {
        from++;
      }
      List<Reading> group = sorted.subList(from, to + 1);
      if (group.size() >= best.size() && merit.compare(group, best) > 0) {
        best = group;
      }
    }
    return best;
  }

  /** Without a trusted clock, the time that was in use goes on. */
  private long earliestInUse(long used, Now now) {
    return readings.values().stream()
        .filter(each -> each.isPresent(now) && each.usedMillis < used - TOLERANCE_MILLIS)
        .mapToLong(Reading::usedMillis)
        .min()
        .orElse(used);
  }

  private void follow(long offset, Now now) {
    choice = new Choice(offset + driftMillis, RETURN_MILLIS);
    long error = ownOffset(now) - offset;
    long wallMillis = now.wallMillis() - error;
    Distrust before = distrust;
    // A clock that merely agrees with the node's own estimate is still under the old suspicion.
    long found = before != null && Math.abs(error) <= RETURN_MILLIS ? before.errorMillis() : error;
    if (before == null
        || before.quorum() != quorum()
        || Math.abs(found - before.errorMillis()) > RETURN_MILLIS
        || wallMillis < before.wallMillis() - TOLERANCE_MILLIS
        || wallMillis >= before.wallMillis() + RENEW_MILLIS) {
      distrust = new Distrust(found, wallMillis, quorum());
    }
  }

  ClockReport report(Now now) {
    Distrust known = distrust;
    long error = errorMillis(now);
    if (known != null || error != 0) {
      return new ClockReport(known != null && error == 0 ? known.errorMillis() : error, false);
    }
    long own = ownOffset(now);
    List<Reading> present = readings.values().stream().filter(each -> each.isPresent(now)).toList();
    List<Reading> disagreeing =
        present.stream()
            .filter(each ->
                !each.isWithin(
                    each.trust == Trust.DISTRUSTED ? RETURN_MILLIS : TOLERANCE_MILLIS, own))
            .toList();
    return 2 * disagreeing.size() <= present.size()
        ? ClockReport.AGREED
        : new ClockReport(own - disagreeing.getFirst().offsetMillis, true);
  }
}
