package io.starling.gossip.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerConnections;
import io.starling.gossip.transport.PeerMessageHandler;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class SeedSyncTest {
  private static final PeerAddress NAME = new PeerAddress("peers.test", 1);
  private static final int DOWN = 2;

  private final List<Long> sentTo = new ArrayList<>();

  @Test
  void sendsToEveryReachableAddressOfANameUntilItsNodeIsAMember() {
    MemberTable members = new MemberTable(member(1, at(1)));
    SeedSync sync = new SeedSync(new FourAddresses(), List.of(NAME), members);
    sync.send(new byte[1]);
    assertEquals(List.of(3L, 4L), sentTo);

    sentTo.clear();
    members.add("three", member(3, new PeerAddress("three.test", 1)));
    sync.send(new byte[1]);
    assertEquals(List.of(4L), sentTo);
  }

  private static PeerAddress at(int node) {
    return new PeerAddress("127.0.0.1", node);
  }

  private static Member member(int node, PeerAddress address) {
    return new Member(new NodeId(0, node), 1, address, 1, 1, 1, "");
  }

  private final class FourAddresses implements PeerConnections {
    @Override
    public CompletionStage<List<PeerAddress>> resolve(PeerAddress name) {
      return CompletableFuture.completedFuture(List.of(at(1), at(DOWN), at(3), at(4)));
    }

    @Override
    public CompletionStage<NodeId> connect(PeerAddress address) {
      return address.port() == DOWN
          ? CompletableFuture.failedFuture(new IOException("down"))
          : CompletableFuture.completedFuture(new NodeId(0, address.port()));
    }

    @Override
    public boolean send(NodeId to, int kind, ByteBuf payload) {
      return sentTo.add(to.low());
    }

    @Override
    public PeerAddress address() {
      return at(1);
    }

    @Override
    public void onMessage(int kind, PeerMessageHandler handler) {}

    @Override
    public void locate(NodeId node, PeerAddress address) {}

    @Override
    public void forget(NodeId node, long incarnation) {}
  }
}
