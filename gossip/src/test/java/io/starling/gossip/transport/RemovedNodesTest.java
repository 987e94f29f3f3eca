package io.starling.gossip.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.buffer.Unpooled;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.gossip.transport.wire.Handshake;
import io.starling.storage.id.NodeId;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RemovedNodesTest {
  private final IoEventLoopGroup loops = EventLoops.open("test-peer", 1);

  @AfterEach
  void closeLoops() {
    loops.shutdownGracefully();
  }

  @Test
  void aRemovedNodeIsDisconnectedAndToldWhy() throws Exception {
    try (PeerNode kept = PeerNode.open(loops, 1);
        PeerNode removed = PeerNode.open(loops, 2)) {
      CompletableFuture<NodeId> refusedBy = new CompletableFuture<>();
      removed.transport.onRemoved(refusedBy::complete);
      assertEquals(kept.id, removed.connect(kept.transport.address()));
      assertEquals(removed.id, kept.connect(removed.transport.address()));

      kept.transport.refuse(List.of(removed.id));
      boolean _ = removed.send(kept.id, new byte[] {1});

      assertEquals(kept.id, refusedBy.get());
      assertEquals(0, kept.messagesWaiting());
      kept.transport.locate(removed.id, removed.transport.address());
      assertFalse(kept.send(removed.id, new byte[] {1}));
      ExecutionException failed =
          assertThrows(ExecutionException.class, () -> kept.connect(removed.transport.address()));
      assertEquals(
          JoinRefused.Reason.OTHER_NODE,
          assertInstanceOf(JoinRefused.class, failed.getCause()).reason());
    }
  }

  @Test
  void aRemovalWithAWrongMacIsNotBelieved() {
    PeerAddress address = new PeerAddress("127.0.0.1", 1);
    LocalPeer local =
        new LocalPeer(
            PeerNode.identity(1, PeerNode.CLUSTER), address, PeerNode.SECRET, new SecureRandom());
    List<NodeId> refusedBy = new ArrayList<>();
    local.removed().onOwnRemoval(refusedBy::add);
    CompletableFuture<Session> outcome = new CompletableFuture<>();
    EmbeddedChannel channel =
        new EmbeddedChannel(new DialerHandshake(local, peer -> {}, Duration.ofMinutes(1), outcome));
    byte[] hello =
        Greeting.of(PeerNode.identity(2, PeerNode.CLUSTER), address, new byte[32]).asSent();
    JoinRefused removal = new JoinRefused(JoinRefused.Reason.REMOVED, "removed", new byte[32]);
    for (byte[] step :
        List.of(
            hello, Handshake.newBuilder().setRefusal(removal.toRefusal()).build().toByteArray())) {
      channel.writeInbound(Unpooled.buffer().writeShort(step.length).writeBytes(step));
    }
    channel.finishAndReleaseAll();
    assertEquals(
        JoinRefused.Reason.MALFORMED,
        assertInstanceOf(JoinRefused.class, outcome.exceptionNow()).reason());
    assertEquals(List.of(), refusedBy);
  }
}
