package io.starling.node.actions;

import io.starling.gossip.status.NodeLifecycle;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Who can take what a node gives up that is drained. One that ails can: it leaves on a guess, and
 * ceases to when it is needed for that.
 *
 * @param stayers that can
 * @param leavers that cannot, and why
 */
record OtherNodes(List<NodeId> stayers, SortedMap<NodeId, String> leavers) {
  OtherNodes {
    stayers = List.copyOf(stayers);
    leavers = Collections.unmodifiableSortedMap(new TreeMap<>(leavers));
  }

  /**
   * @param present that are there
   * @param away that are missed
   * @param leaveOf whether they mean to stay
   */
  static OtherNodes of(
      List<NodeId> present, Collection<NodeId> away, Function<NodeId, NodeLifecycle> leaveOf) {
    List<NodeId> stayers = new ArrayList<>();
    TreeMap<NodeId, String> leavers = new TreeMap<>();
    away.forEach(node -> leavers.put(node, "is down"));
    for (NodeId node : present) {
      leavers.remove(node);
      switch (leaveOf.apply(node)) {
        case STAYS, AILS, YIELDS -> stayers.add(node);
        case STOPS -> leavers.put(node, "is stopping");
        case DRAINS, EVACUATES -> leavers.put(node, "is being drained");
      }
    }
    return new OtherNodes(stayers, leavers);
  }

  /** Who cannot, in words for people, to be put behind others; empty if all can. */
  String exceptions() {
    return leavers.isEmpty()
        ? ""
        : leavers.entrySet().stream()
            .map(each -> each.getKey() + " " + each.getValue())
            .collect(Collectors.joining(", ", " (", ")"));
  }
}
