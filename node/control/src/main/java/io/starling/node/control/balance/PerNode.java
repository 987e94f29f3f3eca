package io.starling.node.control.balance;

import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * State for each node. A decision visits all nodes in about the same order as the one before, so a
 * lookup first tries the entry after the previous one. In a large cluster that avoids most hashing
 * and cache misses.
 */
final class PerNode<T> {
  private final Map<NodeId, Integer> positions = new LinkedHashMap<>();
  private final List<NodeId> nodes = new ArrayList<>();
  private final List<T> values = new ArrayList<>();
  private int next;

  @Nullable T get(NodeId node) {
    int at = next;
    if (at >= nodes.size() || !nodes.get(at).equals(node)) {
      at = positions.getOrDefault(node, -1);
    }
    next = at + 1;
    return at < 0 ? null : values.get(at);
  }

  void put(NodeId node, T value) {
    Integer at = positions.putIfAbsent(node, nodes.size());
    if (at == null) {
      nodes.add(node);
      values.add(value);
    } else {
      values.set(at, value);
    }
  }

  void forEach(BiConsumer<NodeId, T> action) {
    for (int i = 0; i < nodes.size(); i++) {
      action.accept(nodes.get(i), values.get(i));
    }
  }

  /** Removes the nodes without a status, once there are more entries than statuses. */
  void forgetAbsent(List<NodeStatus> statuses) {
    if (nodes.size() <= statuses.size()) {
      return;
    }
    Map<NodeId, T> kept = new LinkedHashMap<>();
    for (NodeStatus status : statuses) {
      T value = get(status.nodeId());
      if (value != null) {
        kept.put(status.nodeId(), value);
      }
    }
    positions.clear();
    nodes.clear();
    values.clear();
    kept.forEach(this::put);
  }
}
