package io.starling.gossip.transport;

import io.starling.storage.id.NodeId;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The nodes that an operator has removed from the cluster permanently. Only grows; thread-safe. */
final class RemovedNodes {
  private final Set<NodeId> nodes = ConcurrentHashMap.newKeySet();
  private volatile Consumer<NodeId> ownRemoval = refusedBy -> {};

  void addAll(Collection<NodeId> removed) {
    nodes.addAll(removed);
  }

  boolean contains(NodeId node) {
    return nodes.contains(node);
  }

  void onOwnRemoval(Consumer<NodeId> listener) {
    ownRemoval = listener;
  }

  /** An authenticated peer has refused this node as removed. */
  void refusedBy(NodeId peer) {
    ownRemoval.accept(peer);
  }

  static String describe(NodeId node) {
    return "node " + node + " was removed from the cluster by `starling recover`";
  }
}
