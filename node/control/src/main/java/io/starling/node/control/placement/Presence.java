package io.starling.node.control.placement;

import io.starling.gossip.membership.Member;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Who may be given something, and who will not come back. A node counts as live when it has been
 * there for a while, so that one that comes and goes moves nothing; a member counts as gone when
 * nobody has seen it for the grace time, for a restart is not a loss.
 *
 * <p>A member that has announced a long restart gets that time in addition, within a bound. Once
 * any member is gone, the cluster is short of copies and grants no additions.
 */
final class Presence {
  /** The longest wait, as a multiple of the grace time. */
  private static final int GRACES_MAX = 10;

  private final long settleNanos;
  private final long graceNanos;
  private final TreeMap<NodeId, Long> presentSince = new TreeMap<>();
  private final TreeMap<NodeId, Long> missingSince = new TreeMap<>();
  private final Function<NodeId, Duration> restarts;

  /** Of missing members. Kept here, since an announcement ends just before its node is seen. */
  private final TreeMap<NodeId, Long> addedNanos = new TreeMap<>();

  private final TreeSet<NodeId> forgotten = new TreeSet<>();

  /**
   * @param restarts the time that a node has announced for its restart
   */
  Presence(Duration settle, Duration grace, Function<NodeId, Duration> restarts) {
    this.settleNanos = settle.toNanos();
    this.graceNanos = grace.toNanos();
    this.restarts = restarts;
  }

  /** Takes note of who is there now. */
  void observe(List<Member> members, SortedSet<NodeId> placed, long nowNanos) {
    TreeSet<NodeId> present = new TreeSet<>();
    members.forEach(member -> present.add(member.nodeId()));
    presentSince.keySet().retainAll(present);
    present.forEach(node -> presentSince.putIfAbsent(node, nowNanos));
    missingSince.keySet().retainAll(placed);
    missingSince.keySet().removeAll(present);
    for (NodeId node : placed) {
      if (!present.contains(node)) {
        missingSince.putIfAbsent(node, nowNanos);
        long announced = Math.min(restarts.apply(node).toNanos(), (GRACES_MAX - 1) * graceNanos);
        addedNanos.merge(node, announced, Math::max);
      }
    }
    addedNanos.keySet().retainAll(missingSince.keySet());
    forgotten.retainAll(missingSince.keySet());
    // A repair that has begun goes on when the member returns that cut the wait short.
    forgotten.addAll(gone(nowNanos));
  }

  /** Whoever is missing counts as gone from now on, until it is seen again. */
  void forget(NodeId node, long nowNanos) {
    missingSince.replace(node, nowNanos - graceNanos);
    forgotten.add(node);
  }

  /** How long each missing member may be away in all, as things stand. */
  SortedMap<NodeId, Duration> graces(long nowNanos) {
    boolean anyGone = isAnyGone(nowNanos);
    TreeMap<NodeId, Duration> graces = new TreeMap<>();
    addedNanos.forEach(
        (node, added) -> graces.put(node, Duration.ofNanos(graceNanos + (anyGone ? 0 : added))));
    return graces;
  }

  private boolean isAnyGone(long nowNanos) {
    return awayNanos(nowNanos).entrySet().stream()
        .anyMatch(away ->
            forgotten.contains(away.getKey())
                || away.getValue() >= graceNanos + addedNanos.getOrDefault(away.getKey(), 0L));
  }

  /** For how long each member that is not there has been away. */
  SortedMap<NodeId, Long> awayNanos(long nowNanos) {
    TreeMap<NodeId, Long> away = new TreeMap<>();
    missingSince.forEach((node, since) -> away.put(node, nowNanos - since));
    return away;
  }

  /** Nodes that have been there long enough. */
  List<NodeId> live(long nowNanos) {
    return olderThan(presentSince, settleNanos, nowNanos);
  }

  /** Nodes that have been there for so long without a break. */
  List<NodeId> thereFor(Duration time, long nowNanos) {
    return olderThan(presentSince, time.toNanos(), nowNanos);
  }

  /** Members of segments that have been away for longer than their {@link #graces}. */
  List<NodeId> gone(long nowNanos) {
    return isAnyGone(nowNanos) ? olderThan(missingSince, graceNanos, nowNanos) : List.of();
  }

  private static List<NodeId> olderThan(
      SortedMap<NodeId, Long> since, long ageNanos, long nowNanos) {
    List<NodeId> old = new ArrayList<>();
    since.forEach((node, began) -> {
      if (nowNanos - began >= ageNanos) {
        old.add(node);
      }
    });
    return old;
  }
}
