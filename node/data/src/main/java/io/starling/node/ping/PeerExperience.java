package io.starling.node.ping;

import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * What the pings of the last seconds have shown.
 *
 * @param pings the latest of each peer that is heard
 * @param silent the members that do not answer
 * @param lateMillis by how much this node's own timer is usually late
 */
public record PeerExperience(
    List<PingMessage.Ping> pings, List<NodeId> silent, int lateMillis, ClockReport clock) {
  public static final PeerExperience NONE =
      new PeerExperience(List.of(), List.of(), 0, ClockReport.AGREED);
}
