package io.starling.node.control.balance;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts copies and primary roles per node. An update recounts only changed configurations. */
final class SegmentCounts {
  private final List<Configuration> counted = new ArrayList<>();
  private final Map<NodeId, Integer> copies = new LinkedHashMap<>();
  private final Map<NodeId, Integer> roles = new LinkedHashMap<>();
  private final TreeMap<Integer, Configuration> led = new TreeMap<>();
  private int totalCopies;

  /** Takes all known configurations, in segment order. {@code self} never changes. */
  @SuppressWarnings("ReferenceEquality") // An equal instance is merely counted again.
  void update(NodeId self, Collection<Configuration> configurations) {
    List<Configuration> added = new ArrayList<>();
    int index = 0;
    for (Configuration known : configurations) {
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
      if (known.primary().equals(self)) {
        led.put(known.segment(), known);
      }
    }
  }

  private void remove(Configuration known) {
    count(known, -1);
    led.remove(known.segment());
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

  int totalCopies() {
    return totalCopies;
  }

  /** The segments that this node is the primary of, in order. */
  Collection<Configuration> led() {
    return led.values();
  }
}
