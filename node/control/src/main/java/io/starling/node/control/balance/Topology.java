package io.starling.node.control.balance;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The peers, their zones and their distances. Immutable, and reused while these stay the same. */
final class Topology {
  static final Topology EMPTY = new Topology(List.of(), new TreeMap<>(), new TreeMap<>());

  private final List<Peer> peers;
  private final SortedMap<NodeId, Long> roundTripNanos;
  private final Map<NodeId, Integer> indexes;
  private final double[] roundTripMillis;

  private Topology(
      List<Peer> peers, Map<NodeId, Integer> indexes, SortedMap<NodeId, Long> roundTripNanos) {
    this.peers = peers;
    this.roundTripNanos = roundTripNanos;
    this.indexes = indexes;
    this.roundTripMillis =
        peers.stream().mapToDouble(new RoundTrips(roundTripNanos, peers)::millis).toArray();
  }

  /**
   * The topology of a later input.
   *
   * @param overloaded whether this node is. Its round trips then include its own queues, so they
   *     may only fall.
   */
  Topology next(BalancerInput input, boolean overloaded) {
    SortedMap<NodeId, Long> measured = input.own().roundTripNanos();
    if (overloaded) {
      measured = new TreeMap<>(measured);
      measured.replaceAll(
          (node, nanos) -> Math.min(nanos, roundTripNanos.getOrDefault(node, nanos)));
    }
    if (!peers.equals(input.peers())) {
      return new Topology(input.peers(), indexes(input.peers()), measured);
    }
    return roundTripNanos.equals(measured) ? this : new Topology(peers, indexes, measured);
  }

  private static Map<NodeId, Integer> indexes(List<Peer> peers) {
    Map<NodeId, Integer> indexes = LinkedHashMap.newLinkedHashMap(peers.size());
    for (int i = 0; i < peers.size(); i++) {
      indexes.put(peers.get(i).id(), i);
    }
    return indexes;
  }

  Set<NodeId> nodes() {
    return indexes.keySet();
  }

  /** The position of a node among the peers, or -1. */
  int indexOf(NodeId node) {
    return indexes.getOrDefault(node, -1);
  }

  /** The same, but faster if the node is at the expected position. */
  int indexOf(NodeId node, int expected) {
    return expected < peers.size() && peers.get(expected).id().equals(node)
        ? expected
        : indexOf(node);
  }

  double roundTripMillis(int index) {
    return roundTripMillis[index];
  }

  /** Whether two present members of a segment are in the same zone. */
  boolean sharesZone(Configuration known) {
    List<String> seen = new ArrayList<>(known.members().size());
    for (NodeId member : known.members()) {
      int index = indexOf(member);
      if (index >= 0) {
        String zone = peers.get(index).zone();
        if (seen.contains(zone)) {
          return true;
        }
        seen.add(zone);
      }
    }
    return false;
  }
}
