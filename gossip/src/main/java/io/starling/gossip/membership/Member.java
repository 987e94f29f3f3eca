package io.starling.gossip.membership;

import io.starling.gossip.transport.PeerAddress;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * One process of a node, and where it is reached: constant while it runs.
 *
 * @param incarnation random, made anew by each process
 * @param address where it accepts peers; clients reach it under the same host
 * @param clientPort the port on which it answers for any key
 * @param clusterPort the port on which it speaks Redis Cluster
 * @param adminPort the port for operators
 * @param zone where it stands, as its operator named it; may be empty
 * @param sentinelPort the port on which it answers as a Redis Sentinel; 0 for none
 * @param replicaPort the port on which it reports the role of a replica; 0 for none
 */
public record Member(
    NodeId nodeId,
    long incarnation,
    PeerAddress address,
    int clientPort,
    int clusterPort,
    int adminPort,
    String zone,
    int sentinelPort,
    int replicaPort) {
  /** Characters in the longest name of a zone. */
  public static final int ZONE_LENGTH_MAX = 64;

  public Member {
    if (zone.length() > ZONE_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "a zone name must have at most " + ZONE_LENGTH_MAX + " characters, not " + zone.length());
    }
  }

  /** A member without ports for Sentinel clients. */
  public Member(
      NodeId nodeId,
      long incarnation,
      PeerAddress address,
      int clientPort,
      int clusterPort,
      int adminPort,
      String zone) {
    this(nodeId, incarnation, address, clientPort, clusterPort, adminPort, zone, 0, 0);
  }

  @Override
  public String toString() {
    return nodeId + " at " + address + (zone.isEmpty() ? "" : " in zone " + zone);
  }

  /** The other nodes in the zone of one; none if it has no zone. */
  public static List<NodeId> neighboursOf(NodeId node, List<Member> members) {
    String zone =
        members.stream()
            .filter(each -> each.nodeId.equals(node))
            .map(Member::zone)
            .findAny()
            .orElse("");
    return members.stream()
        .filter(each -> !zone.isEmpty() && each.zone.equals(zone) && !each.nodeId.equals(node))
        .map(Member::nodeId)
        .toList();
  }
}
