package io.starling.chaos.harness.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.chaos.harness.process.Address;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A server of {@code GET} and {@code SET ... GET} on loopback, whose replies a test can replace.
 */
final class FakeNode implements AutoCloseable {
  final Map<String, String> values = new ConcurrentHashMap<>();
  volatile Function<List<String>, String> replies = this::evaluate;

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

  FakeNode() throws IOException {
    Thread.ofPlatform().daemon().start(this::accept);
  }

  Address address() {
    return new Address(server.getInetAddress().getHostAddress(), server.getLocalPort());
  }

  String evaluate(List<String> command) {
    if (command.getFirst().equals("ASKING")) {
      return "+OK\r\n";
    }
    String key = command.get(1);
    String old = command.size() == 2 ? values.get(key) : values.put(key, command.get(2));
    return old == null ? "$-1\r\n" : "$" + old.length() + "\r\n" + old + "\r\n";
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = server.accept();
        Thread.ofPlatform().daemon().start(() -> serve(socket));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      InputStream in = new BufferedInputStream(socket.getInputStream());
      for (int words = length(in); words > 0; words = length(in)) {
        List<String> command = new ArrayList<>();
        while (command.size() < words) {
          command.add(new String(in.readNBytes(length(in)), ISO_8859_1));
          in.skipNBytes(2);
        }
        socket.getOutputStream().write(replies.apply(command).getBytes(ISO_8859_1));
      }
    } catch (IOException closed) {
      // The client has gone.
    }
  }

  /** The number in the next line; 0 at the end of the stream. */
  private static int length(InputStream in) throws IOException {
    int number = 0;
    for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
      number = Character.isDigit(next) ? 10 * number + next - '0' : number;
    }
    return number;
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
