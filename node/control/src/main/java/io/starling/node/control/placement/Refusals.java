package io.starling.node.control.placement;

import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Nodes that were no good for a copy of a segment: they had no room for it, or did not answer.
 * Others come first for a minute, and each time that a node refuses again for twice as long, so
 * that what is on its way elsewhere arrives. Used by one thread.
 */
final class Refusals {
  private static final long SHORTEST = Duration.ofMinutes(1).toNanos();
  private static final long LONGEST = Duration.ofHours(1).toNanos();

  private final TreeMap<Integer, TreeMap<NodeId, Rest>> rests = new TreeMap<>();

  private record Rest(long untilNanos, long nanos) {}

  /** A node has refused; while others come first that changes nothing. */
  void refused(int segment, NodeId node, long nowNanos) {
    TreeMap<NodeId, Rest> ofSegment = rests.computeIfAbsent(segment, none -> new TreeMap<>());
    Rest before = ofSegment.get(node);
    if (before == null) {
      ofSegment.put(node, new Rest(nowNanos + SHORTEST, SHORTEST));
    } else if (nowNanos - before.untilNanos >= 0) {
      long nanos = Math.min(2 * before.nanos, LONGEST);
      ofSegment.put(node, new Rest(nowNanos + nanos, nanos));
    }
  }

  /** Who comes last, by segment. */
  SortedMap<Integer, List<NodeId>> now(long nowNanos) {
    // Who comes and goes refuses each time only after a while: it is not forgiven soon.
    rests.values().forEach(all -> all.values().removeIf(r -> nowNanos - r.untilNanos >= LONGEST));
    rests.values().removeIf(TreeMap::isEmpty);
    TreeMap<Integer, List<NodeId>> last = new TreeMap<>();
    rests.forEach((segment, all) -> {
      List<NodeId> resting = new ArrayList<>();
      all.forEach((node, rest) -> {
        if (nowNanos - rest.untilNanos < 0) {
          resting.add(node);
        }
      });
      if (!resting.isEmpty()) {
        last.put(segment, resting);
      }
    });
    return Collections.unmodifiableSortedMap(last);
  }
}
