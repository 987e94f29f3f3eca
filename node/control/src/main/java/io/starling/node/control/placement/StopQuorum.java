package io.starling.node.control.placement;

import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Which segments lose their majority when the nodes that are stopping have stopped, although enough
 * nodes stay to hold one.
 *
 * @param staying the nodes that are there, and not stopping
 * @param receiving those of them that take new copies
 * @param stopping the nodes that are still there
 */
public record StopQuorum(List<NodeId> staying, List<NodeId> receiving, List<NodeId> stopping) {

  public static StopQuorum of(List<Member> present, Function<NodeId, NodeLifecycle> lifecycles) {
    List<NodeId> staying = new ArrayList<>();
    List<NodeId> stopping = new ArrayList<>();
    for (NodeId node : present.stream().map(Member::nodeId).sorted().toList()) {
      (lifecycles.apply(node) == NodeLifecycle.STOPS ? stopping : staying).add(node);
    }
    return new StopQuorum(
        staying,
        staying.stream().filter(node -> lifecycles.apply(node).takesCopies()).toList(),
        stopping);
  }

  /** Whether a segment with these members needs a copy that is on a stopping node. */
  boolean isEndangered(List<NodeId> members) {
    int majority = members.size() / 2 + 1;
    long stay = members.stream().filter(staying::contains).count();
    long stop = members.stream().filter(stopping::contains).count();
    return stay < majority
        && stay + stop >= majority
        && stay + receiving.stream().filter(node -> !members.contains(node)).count() >= majority;
  }

  /** The number of segments for which a stopping node should wait. */
  public long waitingAt(NodeId node, SortedMap<Integer, List<NodeId>> members) {
    return members.values().stream()
        .filter(group -> group.contains(node) && isEndangered(group))
        .count();
  }
}
