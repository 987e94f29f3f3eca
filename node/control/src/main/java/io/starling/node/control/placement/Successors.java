package io.starling.node.control.placement;

import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Site;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Divides the primary roles of a draining node among the others, in proportion to their sizes. By
 * hash alone, one of three nodes would often end with 5 to 8% more requests than the mean.
 *
 * <p>A choice stands while it is possible, until a node joins or returns.
 */
final class Successors {
  private final TreeMap<Integer, NodeId> chosen = new TreeMap<>();
  private final TreeMap<NodeId, Integer> roles = new TreeMap<>();
  private List<NodeId> known = List.of();

  /**
   * Call it before each round of {@link #of}.
   *
   * @param isLed whether the draining node still leads a segment
   */
  void observe(List<NodeId> live, IntPredicate isLed) {
    if (!known.equals(live) && !known.containsAll(live)) {
      for (int segment : List.copyOf(chosen.keySet())) {
        if (isLed.test(segment)) {
          roles.merge(Objects.requireNonNull(chosen.remove(segment)), -1, Integer::sum);
        }
      }
    }
    known = live;
  }

  /** The next primary of a segment. The placement's own wins a tie. */
  NodeId of(
      int segment, Placement<NodeId> placement, List<NodeId> live, SortedMap<NodeId, Site> sites) {
    NodeId before = chosen.get(segment);
    if (before != null) {
      if (live.contains(before) && placement.members().contains(before)) {
        return before;
      }
      roles.merge(before, -1, Integer::sum);
    }
    NodeId best = placement.primary();
    for (NodeId member : placement.members()) {
      if (live.contains(member) && burden(member, sites) < burden(best, sites)) {
        best = member;
      }
    }
    chosen.put(segment, best);
    roles.merge(best, 1, Integer::sum);
    return best;
  }

  /** With one more role. */
  private double burden(NodeId node, SortedMap<NodeId, Site> sites) {
    Site site = sites.get(node);
    return (roles.getOrDefault(node, 0) + 1) / (site == null ? 1 : site.size());
  }

  /** The drain has ended. */
  void clear() {
    chosen.clear();
    roles.clear();
  }
}
