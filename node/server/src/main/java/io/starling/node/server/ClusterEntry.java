package io.starling.node.server;

import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.ScaleCubeMembership;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerIdentity;
import io.starling.gossip.transport.PeerSettings;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.disk.DataDisk;
import io.starling.node.settings.NetworkSettings;
import io.starling.node.settings.NodeSettings;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The result of founding, joining or rejoining a cluster at startup.
 *
 * @param incarnation the random id of this process
 * @param hadPeers whether an earlier process has met other nodes
 */
record ClusterEntry(
    ClusterMetadata facts,
    NettyPeerTransport transport,
    long incarnation,
    Bootstrap founding,
    KnownPeers knownPeers,
    RemovalRegistry removed,
    boolean hadPeers) {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterEntry.class);

  /**
   * Opens the peer port and blocks until this node belongs to a cluster.
   *
   * @param progress is told what this node waits for
   */
  static ClusterEntry enter(
      NodeSettings settings,
      DataDisk disk,
      IoEventLoopGroup loops,
      PeerSettings peers,
      Consumer<String> progress)
      throws StartRefusedException, IOException, InterruptedException {
    SecureRandom random = new SecureRandom();
    Bootstrap founding = new Bootstrap(disk);
    List<PeerAddress> seeds = WireSettings.seeds(settings.network());
    ClusterMetadata facts = founding.remembered(disk).orElse(null);
    if (facts == null && seeds.isEmpty()) {
      facts = founding.found(disk, settings.cluster(), /* expectedNodes= */ 1, random);
    }
    long incarnation = random.nextLong();
    PeerIdentity identity =
        new PeerIdentity(disk.nodeId(), incarnation, facts == null ? null : facts.id());
    NettyPeerTransport transport = NettyPeerTransport.open(loops, identity, peers, random);
    disk.level().watch(() -> transport.requireLevel(disk.level().current()));
    RemovalRegistry removed = RemovalRegistry.enforce(disk, transport, loops.next());
    founding.listenTo(transport);
    KnownPeers knownPeers = new KnownPeers(disk.metadata());
    boolean hadPeers = facts != null && !knownPeers.areNone();
    if (facts != null && !hadPeers) {
      founding.refuseBesideAnother(transport, seeds, settings.data().directory());
    }
    if (facts == null && settings.network().bootstrapExpect() > 0) {
      Optional<PeerAddress> member =
          new ClusterBootstrap(disk.nodeId(), transport, disk.metadata(), settings.network())
              .elect(progress);
      if (member.isEmpty()) {
        facts =
            founding.found(disk, settings.cluster(), settings.network().bootstrapExpect(), random);
        transport.founded(facts.id());
      }
      member.ifPresent(knownPeers::add);
      seeds = Stream.concat(member.stream(), seeds.stream()).toList();
    }
    if (facts == null) {
      progress.accept("waiting for a seed");
      // The seed answers over a connection of its own, so the port must accept already.
      transport.start();
      facts = founding.join(transport, seeds);
    }
    return new ClusterEntry(facts, transport, incarnation, founding, knownPeers, removed, hadPeers);
  }

  /** Where other nodes may be. */
  List<PeerAddress> addresses(NetworkSettings network) {
    return Stream.concat(WireSettings.seeds(network).stream(), knownPeers.addresses().stream())
        .distinct()
        .toList();
  }

  /** The membership protocol of this cluster, not yet started. */
  ScaleCubeMembership newMembership(Member self, NetworkSettings network) {
    return new ScaleCubeMembership(
        transport, facts.id(), self, WireSettings.seeds(network), knownPeers.addresses());
  }

  /** Starts gossip, then accepts joining nodes, even if gossip failed to start. */
  void startMembership(ScaleCubeMembership membership) {
    membership
        .start()
        .whenComplete((done, failure) -> {
          if (failure != null) {
            LOG.error("could not start cluster membership", failure);
          }
          founding.welcome();
        });
  }
}
