package io.starling.node.ping;

import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * What the pings of the last seconds have shown.
 *
 * @param pings the latest of each peer that is heard, with the distance taken off this node's round
 *     trip
 * @param silent the members that do not answer
 * @param lateMillis by how much this node's own timer is usually late
 * @param distances the round trip to each measured member when nothing queues, in milliseconds
 */
public record PeerExperience(
    List<PingMessage.Ping> pings,
    List<NodeId> silent,
    int lateMillis,
    ClockReport clock,
    SortedMap<NodeId, Integer> distances) {
  public static final PeerExperience NONE =
      new PeerExperience(List.of(), List.of(), 0, ClockReport.AGREED, Collections.emptySortedMap());
}
