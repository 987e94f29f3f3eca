package io.starling.node.control.balance;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts copies and primary roles per node. An update recounts only changed configurations. */
final class SegmentCounts {
  private final List<Configuration> counted = new ArrayList<>();
  private final Map<NodeId, Integer> copies = new LinkedHashMap<>();
  private final Map<NodeId, Integer> roles = new LinkedHashMap<>();
  private final Map<NodeId, SortedMap<Integer, Configuration>> led = new LinkedHashMap<>();
  private int membersMin = Integer.MAX_VALUE;
  private int totalCopies;

  /** Takes all known configurations, in segment order. */
  @SuppressWarnings("ReferenceEquality") // An equal instance is merely counted again.
  void update(Collection<Configuration> configurations) {
    List<Configuration> added = new ArrayList<>();
    membersMin = Integer.MAX_VALUE;
    int index = 0;
    for (Configuration known : configurations) {
      membersMin = Math.min(membersMin, known.members().size());
      if (index == counted.size()) {
        counted.add(known);
        added.add(known);
      } else if (counted.get(index) != known) {
        remove(counted.set(index, known));
        added.add(known);
      }
      index++;
    }
    while (counted.size() > index) {
      remove(counted.removeLast());
    }
    for (Configuration known : added) {
      count(known, 1);
      led.computeIfAbsent(known.primary(), node -> new TreeMap<>()).put(known.segment(), known);
    }
  }

  private void remove(Configuration known) {
    count(known, -1);
    led.computeIfPresent(
        known.primary(),
        (node, segments) -> {
          segments.remove(known.segment());
          return segments.isEmpty() ? null : segments;
        });
  }

  private void count(Configuration known, int change) {
    known.members().forEach(member -> add(copies, member, change));
    add(roles, known.primary(), change);
    totalCopies += change * known.members().size();
  }

  private static void add(Map<NodeId, Integer> counts, NodeId node, int change) {
    if (counts.merge(node, change, Integer::sum) == 0) {
      counts.remove(node);
    }
  }

  int copies(NodeId node) {
    return copies.getOrDefault(node, 0);
  }

  int roles(NodeId node) {
    return roles.getOrDefault(node, 0);
  }

  /** The nodes that hold any copy. */
  Set<NodeId> holders() {
    return copies.keySet();
  }

  int totalCopies() {
    return totalCopies;
  }

  /** The size of the smallest group. */
  int membersMin() {
    return membersMin;
  }

  /** The segments that a node is the primary of, in order. */
  Collection<Configuration> led(NodeId node) {
    return led.getOrDefault(node, Collections.emptySortedMap()).values();
  }
}
