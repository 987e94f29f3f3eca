package io.starling.node.actions.cluster;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.actions.NodeNames;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * Resolves the node or segment that a request names. Invalid names throw {@link
 * IllegalArgumentException}.
 */
record Targets(ClusterCalls calls, KnownConfigurations configurations) {
  /** A full id is accepted even if the node has left; a call then reports it as down. */
  NodeId node(String name) {
    if (name.matches("[0-9a-f]{32}")) {
      return NodeId.parse(name);
    }
    List<NodeId> found = NodeNames.called(name, calls.nodes());
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          "node must be a node's id, or at least 8 digits that begin exactly one");
    }
    return found.getFirst();
  }

  Configuration segment(String number) {
    int count = configurations.segmentCount();
    if (!number.matches("\\d{1,5}") || Integer.parseInt(number) >= count) {
      throw new IllegalArgumentException("segment must be a number from 0 to " + (count - 1));
    }
    Configuration known = configurations.of(Integer.parseInt(number));
    if (known == null) {
      throw new IllegalArgumentException("the primary of segment " + number + " is not known yet");
    }
    return known;
  }
}
