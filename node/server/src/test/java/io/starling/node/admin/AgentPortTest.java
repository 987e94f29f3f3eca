package io.starling.node.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.transport.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AgentPortTest {
  private final IoEventLoopGroup loops = EventLoops.open("agent-test", 1);
  private final AtomicInteger weight = new AtomicInteger(75);
  private final List<Socket> sockets = new ArrayList<>();
  private AgentPort port;

  @BeforeEach
  void listen() throws IOException {
    port =
        AgentPort.listen(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), loops, weight::get);
  }

  @AfterEach
  void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    port.close();
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  @Test
  void answersOneLineWhateverIsSent() throws IOException {
    assertEquals("ready 75%\n", ask(""));
    assertEquals("ready 75%\n", ask("backend-name\n"));
    weight.set(0);
    assertEquals("drain\n", ask(""));
  }

  @Test
  void peersThatNeverCloseDoNotLockOthersOut() throws IOException {
    for (int i = 0; i < 4 * AgentPort.LINGERING_MAX; i++) {
      assertEquals("ready 75%\n", ask(""));
    }
  }

  @Test
  void disconnectsAPeerThatNeverCloses() throws IOException {
    ask("");
    assertThrows(
        IOException.class,
        () -> {
          for (int i = 0; i < 1000; i++) {
            sockets.getFirst().getOutputStream().write('x');
            Thread.sleep(20);
          }
        });
  }

  @Test
  void aPortConflictNamesTheSetting() {
    IOException conflict =
        assertThrows(IOException.class, () -> AgentPort.listen(port.address(), loops, weight::get));
    assertTrue(conflict.getMessage().contains("--agent-port"));
  }

  private String ask(String text) throws IOException {
    Socket socket = new Socket(port.address().getAddress(), port.address().getPort());
    sockets.add(socket);
    socket.setSoTimeout(20_000);
    socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
  }
}
