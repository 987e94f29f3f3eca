package io.starling.node.server;

import io.starling.gossip.membership.Member;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerSettings;
import io.starling.gossip.transport.SharedSecret;
import io.starling.node.disk.DiskSettings;
import io.starling.node.lease.LeaseSettings;
import io.starling.node.replication.protocol.AuditSettings;
import io.starling.node.replication.protocol.RampSettings;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.settings.AuditIntervals;
import io.starling.node.settings.DurabilitySettings.Durability;
import io.starling.node.settings.NetworkSettings;
import io.starling.node.settings.NodeSettings;
import io.starling.node.tls.NodeTls;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;

/** What an operator said, in the terms of the parts that it concerns. */
final class WireSettings {
  private WireSettings() {}

  static List<PeerAddress> seeds(NetworkSettings network) {
    return network.seeds().stream().map(seed -> new PeerAddress(seed.host(), seed.port())).toList();
  }

  static PeerSettings peers(NodeSettings settings, NodeTls tls, SharedSecret secret) {
    NetworkSettings network = settings.network();

    PeerSettings peers =
        PeerSettings.of(
                new PeerAddress(network.bind().getHostAddress(), network.peerPort()),
                new PeerAddress(network.advertise(), network.advertisedPorts().peerPort()),
                secret)
            .withMac(settings.security().peerMac());
    return tls.forPeers().map(peers::withTls).orElse(peers);
  }

  static DiskSettings disk(NodeSettings settings) {
    return DiskSettings.of(
        settings.data().directory(),
        settings.durability().durability() == Durability.SYNC,
        settings.durability().diskReserveBytes());
  }

  static ReplicaSettings replicas(NodeSettings settings, Duration lease) {
    AuditIntervals audits = settings.audits();
    return ReplicaSettings.forLease(LeaseSettings.ofLength(lease))
        .withAudit(new AuditSettings(audits.compare(), audits.scrub()))
        .withRamp(new RampSettings(settings.balance().ramp(), RampSettings.DEFAULT.answerMax()));
  }

  static Member member(NodeSettings settings, NodeId self, long incarnation, PeerAddress address) {
    NetworkSettings network = settings.network();
    return new Member(
        self,
        incarnation,
        address,
        network.advertisedPorts().port(),
        network.advertisedPorts().clusterPort(),
        network.advertisedPorts().adminPort(),
        network.zone(),
        network.sentinelPorts().advertisedSentinel(),
        network.sentinelPorts().advertisedReplica());
  }
}
