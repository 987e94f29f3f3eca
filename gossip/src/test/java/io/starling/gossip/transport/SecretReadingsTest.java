package io.starling.gossip.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.transport.wire.Handshake;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretReadingsTest {
  @ParameterizedTest
  @CsvSource({
    "s,(s),s,,true",
    "s,,s,(s),true",
    "s,(s),(s),,true",
    "(s),,s,(s),true",
    "s,(s),s,[s],true",
    "s,(s),t,(t),false",
    "'',,s,(s),false",
    "s,(s),'',,false"
  })
  void peersConnectExactlyIfTheyShareAReading(
      String own, String ownLegacy, String other, String otherLegacy, boolean connects)
      throws Exception {
    IoEventLoopGroup loops = EventLoops.open("test-peer", 1);
    try (PeerNode dialer = node(loops, 1, SharedSecret.of(own, ownLegacy));
        PeerNode acceptor = node(loops, 2, SharedSecret.of(other, otherLegacy))) {
      if (connects) {
        assertEquals(acceptor.id, dialer.connect(acceptor.transport.address()));
        assertTrue(dialer.send(acceptor.id, new byte[] {7}));
        assertEquals(7, acceptor.nextMessage().payload()[0]);
      } else {
        Throwable cause =
            assertThrows(
                    ExecutionException.class, () -> dialer.connect(acceptor.transport.address()))
                .getCause();
        assertEquals(JoinRefused.Reason.OTHER_SECRET, ((JoinRefused) cause).reason());
      }
    } finally {
      loops.shutdownGracefully();
    }
  }

  @Test
  void theProofThatOlderNodesCheckUsesTheLegacyReading() throws Exception {
    Greeting hello =
        Greeting.of(
            PeerNode.identity(1, PeerNode.CLUSTER),
            new PeerAddress("127.0.0.1", 1),
            new byte[SessionKeys.NONCE_BYTES]);
    byte[] step = SessionKeys.derive(SharedSecret.of("s", "(s)"), hello, hello).dialerProofStep();
    assertArrayEquals(
        SessionKeys.derive(SharedSecret.of("(s)"), hello, hello).dialerProof(),
        Handshake.parseFrom(step).getProof().getMac().toByteArray());
  }

  private static PeerNode node(IoEventLoopGroup loops, int id, SharedSecret secret)
      throws Exception {
    return PeerNode.open(loops, PeerNode.identity(id, PeerNode.CLUSTER), PeerNode.settings(secret));
  }
}
