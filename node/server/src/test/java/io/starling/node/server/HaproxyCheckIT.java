package io.starling.node.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.node.server.RealBalancer.Backend;
import io.starling.node.settings.Setting;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The health check of the shipped haproxy.cfg. */
final class HaproxyCheckIT {
  private static final String NOAUTH = "-NOAUTH Authentication required.";
  private static final String STAND_IN = "+STAND-IN";

  @TempDir private Path directory;

  @Test
  void aFrozenNodeLosesItsConnectionsAndANodeWithAPasswordKeepsThem() throws Exception {
    Programs.require("haproxy");
    Map<Setting, String> settings =
        Map.of(
            Setting.PASSWORD, "password",
            Setting.WARM_UP, "0s",
            Setting.AGENT_PORT, Integer.toString(RealNode.freePort()));
    List<Socket> sockets = new ArrayList<>();
    try (RealNode node = RealNode.found(directory.resolve("node"), settings);
        FreezingServer server = new FreezingServer()) {
      node.awaitPage("/api/weight", page -> page.contains("serving"));
      // Both have the node's agent, so only the check tells them apart.
      Backend real = Backend.of(node);
      Backend freezing = new Backend(server.listener.getLocalPort(), real.agentPort());
      try (RealBalancer haproxy = RealBalancer.haproxy(directory, List.of(real, real, freezing))) {
        Socket toNode = reach(haproxy, NOAUTH, sockets);
        Socket toFrozen = reach(haproxy, STAND_IN, sockets);
        server.frozen = true;
        assertNull(ping(toFrozen));
        assertEquals(NOAUTH, ping(toNode));
        for (int i = 0; i < 12; i++) {
          assertEquals(NOAUTH, ping(connect(haproxy, sockets)));
        }
      }
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  /** Connects until a connection gets this reply. */
  private static Socket reach(RealBalancer haproxy, String reply, List<Socket> sockets)
      throws InterruptedException {
    RealNode.await(reply, () -> String.valueOf(ping(connect(haproxy, sockets))), reply::equals);
    return sockets.getLast();
  }

  private static Socket connect(RealBalancer haproxy, List<Socket> sockets) throws IOException {
    sockets.add(new Socket(InetAddress.getLoopbackAddress(), haproxy.port()));
    sockets.getLast().setSoTimeout(RealNode.CLIENT_MILLIS);
    return sockets.getLast();
  }

  /** Returns null if the connection is closed, and throws if nothing happens. */
  private static @Nullable String ping(Socket socket) throws IOException {
    try {
      socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
          .readLine();
    } catch (SocketException reset) {
      return null;
    }
  }

  /** Answers once on each connection. When frozen it still accepts, as the kernel would. */
  private static final class FreezingServer implements AutoCloseable {
    final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Queue<Socket> accepted = new ConcurrentLinkedQueue<>();
    volatile boolean frozen;

    FreezingServer() throws IOException {
      Thread.ofPlatform().daemon().start(this::serve);
    }

    private void serve() {
      while (!listener.isClosed()) {
        try {
          Socket socket = listener.accept();
          accepted.add(socket);
          if (!frozen) {
            socket.getOutputStream().write((STAND_IN + "\r\n").getBytes(US_ASCII));
          }
        } catch (IOException closed) {
          // The listener, or a connection that HAProxy has already reset.
        }
      }
    }

    @Override
    public void close() throws IOException {
      listener.close();
      for (Socket socket : accepted) {
        socket.close();
      }
    }
  }
}
