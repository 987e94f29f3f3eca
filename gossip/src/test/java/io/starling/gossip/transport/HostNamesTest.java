package io.starling.gossip.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.IoEventLoopGroup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs in a JVM of its own, because the resolver and its cache are configured once per process. */
class HostNamesTest {
  @Test
  void triesEveryAddressOfANameAndSeesChangesSoon(@TempDir Path directory) throws Exception {
    Path log = directory.resolve("log");
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                "-Djdk.net.hosts.file=" + directory.resolve("hosts"),
                Child.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertTrue(child.waitFor(60, TimeUnit.SECONDS));
      assertEquals(0, child.exitValue(), Files.readString(log));
    } finally {
      child.destroyForcibly();
    }
  }

  static final class Child {
    private Child() {}

    public static void main(String[] arguments) throws Exception {
      DnsCache.shorten();
      Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
      Files.writeString(hosts, "127.0.0.9 peers.test\n127.0.0.1 alias.test\n");
      IoEventLoopGroup loops = EventLoops.open("test-peer", 1);
      try (PeerNode a = PeerNode.open(loops, 1);
          PeerNode b = PeerNode.open(loops, 2)) {
        PeerAddress name = new PeerAddress("peers.test", b.transport.address().port());
        assertThrows(ExecutionException.class, () -> a.connect(name));

        // Gives up after 20 s, before the JVM's default cache would expire.
        Files.writeString(hosts, "127.0.0.1 peers.test\n", StandardOpenOption.APPEND);
        assertEquals(b.id, a.connectAtLast(name));
        assertEquals(2, a.transport.resolve(name).toCompletableFuture().get().size());

        assertEquals(new PeerNode.Event.Connected(b.id), a.nextConnection());
        assertEquals(b.id, a.connect(new PeerAddress("alias.test", name.port())));
        assertEquals(0, a.connectionsWaiting(), "another name must not replace the connection");
      } finally {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
      }
    }
  }
}
