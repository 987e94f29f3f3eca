package io.starling.gossip.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.netty.channel.IoEventLoopGroup;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ProbeTest implements ProbeHandler {
  private static final byte[] ANSWER = new byte[65_000];

  private final List<PeerAddress> callers = new CopyOnWriteArrayList<>();
  private final IoEventLoopGroup loops = EventLoops.open("test-peer", 1);

  @AfterEach
  void closeLoops() {
    loops.shutdownGracefully();
  }

  @Override
  public Optional<byte[]> answer(NodeId from, PeerAddress address, byte[] query) {
    callers.add(address);
    return Optional.of(ANSWER);
  }

  @Override
  public void memberCalled(PeerAddress address) {
    callers.add(address);
  }

  @Test
  void nodesWithoutAClusterExchangeAQueryAndItsAnswer() throws Exception {
    try (PeerNode a = candidate(1, PeerNode.SECRET);
        PeerNode b = candidate(2, PeerNode.SECRET)) {
      assertEquals(
          new ProbeResult.Answered(b.id, b.transport.address(), ByteString.copyFrom(ANSWER)),
          probe(a, b));
      b.transport.founded(PeerNode.CLUSTER);
      assertEquals(new ProbeResult.InCluster(), probe(a, b));
      assertEquals(Optional.empty(), a.transport.clusterId());
      assertEquals(Optional.empty(), b.transport.addresses().find(a.id));
    }
  }

  @Test
  void aProbeWithAnotherSecretDoesNotReachTheHandler() throws Exception {
    try (PeerNode a = candidate(1, SharedSecret.of("another"));
        PeerNode b = candidate(2, PeerNode.SECRET)) {
      assertThrows(ExecutionException.class, () -> probe(a, b));
      assertEquals(List.of(), callers);
    }
  }

  @Test
  void aMemberIsRefusedButReported() throws Exception {
    try (PeerNode member = PeerNode.open(loops, 1);
        PeerNode b = candidate(2, PeerNode.SECRET)) {
      assertThrows(ExecutionException.class, () -> member.connect(b.transport.address()));
      assertEquals(List.of(member.transport.address()), callers);
    }
  }

  private PeerNode candidate(long id, SharedSecret secret) throws IOException {
    PeerNode node = PeerNode.open(loops, PeerNode.identity(id, null), PeerNode.settings(secret));
    node.transport.onProbe(this);
    return node;
  }

  private static ProbeResult probe(PeerNode from, PeerNode to) throws Exception {
    return from.transport.probe(to.transport.address(), new byte[0]).toCompletableFuture().get();
  }
}
