package io.starling.gossip.membership;

import io.netty.buffer.Unpooled;
import io.starling.gossip.transport.MessageKind;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerConnections;
import java.util.List;

/**
 * Sends each periodic membership table to every seed address that is not a member. ScaleCube picks
 * one random address per period, and one address of a name; after all addresses have changed it can
 * take minutes to pick one that works. Thread-safe.
 */
final class SeedSync {
  private final PeerConnections peers;
  private final List<PeerAddress> seeds;
  private final MemberTable members;

  SeedSync(PeerConnections peers, List<PeerAddress> seeds, MemberTable members) {
    this.peers = peers;
    this.seeds = List.copyOf(seeds);
    this.members = members;
  }

  /** Does not block. A seed that cannot be reached is tried again with the next table. */
  void send(byte[] table) {
    for (PeerAddress seed : seeds) {
      if (!isMemberAt(seed)) {
        var _ =
            peers
                .resolve(seed)
                .thenAccept(found -> found.forEach(address -> sendTo(address, table)));
      }
    }
  }

  private void sendTo(PeerAddress address, byte[] table) {
    if (isMemberAt(address)) {
      return;
    }
    var _ =
        peers
            .connect(address)
            .thenAccept(node -> {
              if (!members.contains(node)) {
                boolean ignored =
                    peers.send(node, MessageKind.MEMBERSHIP, Unpooled.wrappedBuffer(table));
              }
            });
  }

  private boolean isMemberAt(PeerAddress address) {
    return members.members().stream().anyMatch(member -> member.address().equals(address));
  }
}
