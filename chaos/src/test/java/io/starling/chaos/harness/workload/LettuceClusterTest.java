package io.starling.chaos.harness.workload;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.chaos.checker.Call;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LettuceClusterTest {
  @Test
  void theFirstCallToANodeWaitsForItsConnection() throws IOException {
    try (OnlyNode node = new OnlyNode()) {
      Connecting connecting =
          new Connecting(List.of(node.address()), Duration.ofSeconds(30), null, Recovery.BY_CLIENT);
      try (LettuceCluster cluster = LettuceCluster.open(connecting)) {
        assertEquals(Optional.empty(), cluster.client().call(new Call.Write("a", "1")).error());
      }
    }
  }

  /** Has all hash slots, and says OK to whatever else it is asked. */
  private static final class OnlyNode implements AutoCloseable {
    private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    OnlyNode() throws IOException {
      Thread.ofPlatform().daemon().start(this::accept);
    }

    Address address() {
      return new Address(port.getInetAddress().getHostAddress(), port.getLocalPort());
    }

    private void accept() {
      try {
        while (!port.isClosed()) {
          Socket client = port.accept();
          Thread.ofPlatform().daemon().start(() -> serve(client));
        }
      } catch (IOException closed) {
        // The test is over.
      }
    }

    private void serve(Socket client) {
      try (client) {
        var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
        for (String head = lines.readLine(); head != null; head = lines.readLine()) {
          // Each word of a command comes as its length and itself.
          List<String> words =
              lines.lines().limit(2L * Integer.parseInt(head.substring(1))).toList();
          client.getOutputStream().write(answer(words.get(1)).getBytes(US_ASCII));
        }
      } catch (IOException closed) {
        // The client has gone.
      }
    }

    private String answer(String command) {
      String nodes = "a".repeat(40) + " " + address() + " myself,master - 0 0 1 connected 0-16383";
      return switch (command) {
        case "HELLO" -> "-ERR unknown command\r\n";
        case "CLUSTER" -> "$" + nodes.length() + "\r\n" + nodes + "\r\n";
        default -> "+OK\r\n";
      };
    }

    @Override
    public void close() throws IOException {
      port.close();
    }
  }
}
