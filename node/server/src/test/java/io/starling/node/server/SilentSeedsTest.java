package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.transport.EventLoops;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerIdentity;
import io.starling.gossip.transport.PeerSettings;
import io.starling.gossip.transport.SharedSecret;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What an operator reads while a node finds nobody to join. */
final class SilentSeedsTest {
  private static final PeerAddress SEED = new PeerAddress("127.0.0.1", 7946);

  @Test
  void warnsAfterSomeSecondsAndThenLessAndLessOften() {
    SilentSeeds silent = new SilentSeeds(0);
    silent.failed(SEED, new IOException("no such host: x"));
    assertEquals(Optional.empty(), silent.dueWarning(seconds(3)));
    assertEquals(
        "Could not join through any seed for 4 s, still retrying: 127.0.0.1:7946: no such host: x",
        silent.dueWarning(seconds(4)).orElseThrow());
    assertEquals(Optional.empty(), silent.dueWarning(seconds(11)));
    assertTrue(silent.dueWarning(seconds(12)).isPresent());
    assertEquals(Optional.empty(), silent.dueWarning(seconds(27)));
    assertTrue(silent.dueWarning(seconds(28)).isPresent());
  }

  @Test
  void tellsAPortWithoutAnybodyFromOneOfAnotherKind() throws Exception {
    int port;
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = other.getLocalPort();
      Thread closing = Thread.ofPlatform().start(() -> closeTheFirst(other));
      assertEquals(SilentSeeds.NO_PEER_PORT, reasonAt(port));
      closing.join();
    }
    String nobody = reasonAt(port);
    assertTrue(nobody.startsWith("connection refused"), nobody);
  }

  private static void closeTheFirst(ServerSocket server) {
    try {
      server.accept().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String reasonAt(int port) throws Exception {
    IoEventLoopGroup loops = EventLoops.open("test", 1);
    PeerIdentity joining = new PeerIdentity(new NodeId(1, 1), 1, null);
    PeerSettings settings =
        PeerSettings.of(new PeerAddress("127.0.0.1", 0), "127.0.0.1", SharedSecret.none());
    try (NettyPeerTransport transport =
        NettyPeerTransport.open(loops, joining, settings, new SecureRandom())) {
      NodeId found =
          transport.connect(new PeerAddress("127.0.0.1", port)).toCompletableFuture().get();
      throw new IllegalStateException("found " + found);
    } catch (ExecutionException failed) {
      return SilentSeeds.likely(Objects.requireNonNull(failed.getCause()));
    } finally {
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
  }

  private static long seconds(long seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }
}
