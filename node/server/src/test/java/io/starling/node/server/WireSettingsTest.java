package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.gossip.membership.Member;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerSettings;
import io.starling.node.replication.protocol.AuditSettings;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.settings.NodeSettings;
import io.starling.node.settings.Setting;
import io.starling.node.settings.SettingSources;
import io.starling.node.settings.SettingsFile;
import io.starling.node.tls.NodeTls;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WireSettingsTest {
  private static final Duration LEASE = Duration.ofMillis(600);

  private final Map<Setting, String> flags = new EnumMap<>(Map.of(Setting.DATA, "/tmp/data"));

  private ReplicaSettings replicas() {
    return WireSettings.replicas(
        NodeSettings.from(SettingSources.of(flags, Map.of(), SettingsFile.empty())), LEASE);
  }

  @Test
  void auditsAsOftenAsReplicasDoByThemselvesUnlessTold() {
    assertEquals(AuditSettings.DEFAULT, replicas().audit());
  }

  @Test
  void auditsAsOftenAsTold() {
    flags.put(Setting.COMPARE_INTERVAL, "30s");
    flags.put(Setting.SCRUB_INTERVAL, "50ms");
    assertEquals(
        new AuditSettings(Duration.ofSeconds(30), Duration.ofMillis(50)), replicas().audit());
    assertEquals(LEASE, replicas().lease().length());
  }

  @Test
  void tellsOthersTheAdvertisedPortsAndBindsItsOwn() throws IOException {
    flags.putAll(
        Map.of(
            Setting.ADVERTISE_PORT,
            "1",
            Setting.ADVERTISE_CLUSTER_PORT,
            "2",
            Setting.ADVERTISE_PEER_PORT,
            "3",
            Setting.ADVERTISE_ADMIN_PORT,
            "4"));
    NodeSettings settings =
        NodeSettings.from(SettingSources.of(flags, Map.of(), SettingsFile.empty()));
    PeerSettings peers =
        WireSettings.peers(
            settings,
            new NodeTls(settings.security(), false, Instant.EPOCH),
            new NodeSecrets(settings.security()).forPeers());
    NodeId id = new NodeId(1, 1);
    assertEquals(7946, peers.bind().port());
    assertEquals(
        new Member(id, 1, new PeerAddress("127.0.0.1", 3), 1, 2, 4, "default"),
        WireSettings.member(settings, id, 1, peers.advertised()));
  }
}
