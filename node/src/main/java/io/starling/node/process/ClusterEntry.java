package io.starling.node.process;

import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerIdentity;
import io.starling.node.cli.StartRefusedException;
import io.starling.node.cluster.ClusterFacts;
import io.starling.node.disk.DataDisk;
import io.starling.node.settings.NodeSettings;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;

/**
 * The result of founding, joining or rejoining a cluster at startup.
 *
 * @param incarnation the random id of this process
 */
record ClusterEntry(
    ClusterFacts facts,
    NettyPeerTransport transport,
    long incarnation,
    Founding founding,
    KnownPeers knownPeers) {

  /** Opens the peer port and blocks until this node belongs to a cluster. */
  static ClusterEntry enter(
      NodeSettings settings, DataDisk disk, IoEventLoopGroup loops, SecureRandom random)
      throws StartRefusedException, IOException, InterruptedException {
    Founding founding = new Founding(disk.metadata());
    List<PeerAddress> seeds = WireSettings.seeds(settings.network());
    ClusterFacts facts = founding.remembered(disk).orElse(null);
    if (facts == null && seeds.isEmpty()) {
      facts = founding.found(disk, settings.cluster(), random);
    }
    long incarnation = random.nextLong();
    PeerIdentity identity =
        new PeerIdentity(disk.nodeId(), incarnation, facts == null ? null : facts.id());
    NettyPeerTransport transport =
        NettyPeerTransport.open(loops, identity, WireSettings.peers(settings), random);
    founding.listenTo(transport);
    KnownPeers knownPeers = new KnownPeers(disk.metadata());
    if (facts == null) {
      // The seed answers over a connection of its own, so the port must accept already.
      transport.start();
      facts = founding.join(transport, seeds);
    } else if (knownPeers.areNone()) {
      founding.refuseBesideAnother(transport, seeds, settings.data().directory());
    }
    return new ClusterEntry(facts, transport, incarnation, founding, knownPeers);
  }
}
