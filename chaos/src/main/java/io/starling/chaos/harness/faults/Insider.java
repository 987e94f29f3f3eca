package io.starling.chaos.harness.faults;

import io.netty.buffer.Unpooled;
import io.netty.channel.IoEventLoopGroup;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.gossip.transport.EventLoops;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerIdentity;
import io.starling.gossip.transport.PeerSettings;
import io.starling.gossip.transport.PeerTransport;
import io.starling.gossip.transport.SharedSecret;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Who knows the secret, shakes hands as a node does, and then talks nonsense. */
final class Insider {
  private static final int CONNECT_SECONDS = 10;
  private static final int BREATH_MILLIS = 1;

  /** Shorter noise might make sense by accident, and nodes believe each other. */
  private static final int BYTES_MIN = 200;

  private static final int BYTES_MAX = 20_000;

  static {
    // That it is connected would come in the middle of a line of progress.
    System.setProperty("org.slf4j.simpleLogger.log.io.starling.gossip.transport", "warn");
  }

  private Insider() {}

  static Undo babble(Scene scene) throws IOException, InterruptedException {
    Address victim = StarlingNode.peers(scene.node().server());
    SplittableRandom random = scene.random();
    IoEventLoopGroup loops = EventLoops.open("insider", 1);
    PeerIdentity identity =
        new PeerIdentity(new NodeId(random.nextLong(), random.nextLong()), random.nextLong(), null);
    PeerSettings settings =
        PeerSettings.of(
            new PeerAddress("127.0.0.1", 0),
            "127.0.0.1",
            scene.operator().secret().map(SharedSecret::of).orElseGet(SharedSecret::none));
    NettyPeerTransport transport =
        NettyPeerTransport.open(loops, identity, settings, new SecureRandom());
    NodeId node = connect(transport, victim);
    Undo end = Repetition.of(() -> say(transport, node, random));
    return () -> {
      end.run();
      transport.close();
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    };
  }

  private static NodeId connect(NettyPeerTransport transport, Address victim)
      throws IOException, InterruptedException {
    try {
      return transport
          .connect(new PeerAddress(victim.host(), victim.port()))
          .toCompletableFuture()
          .get(CONNECT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException refused) {
      throw new IOException("a peer with the correct secret was rejected", refused);
    }
  }

  private static void say(NettyPeerTransport transport, NodeId node, SplittableRandom random)
      throws InterruptedException {
    byte[] noise = new byte[random.nextInt(BYTES_MIN, BYTES_MAX)];
    random.nextBytes(noise);
    int kind = random.nextInt(1, PeerTransport.KIND_COUNT);
    boolean _ = transport.send(node, kind, Unpooled.wrappedBuffer(noise));
    Thread.sleep(BREATH_MILLIS);
  }
}
