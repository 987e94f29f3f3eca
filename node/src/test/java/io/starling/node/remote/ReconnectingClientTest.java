package io.starling.node.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.settings.HostAndPort;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReconnectingClientTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final List<List<byte[]>> GREETING = List.of(RespClient.words("GREET"));

  /**
   * Records commands, and answers OK. It refuses "SELECT 99", and hangs up at "DROP". After "LONG"
   * it neither answers nor reads until it has had two pings.
   */
  private static final class Server implements AutoCloseable {
    final List<String> commands = new CopyOnWriteArrayList<>();
    final Semaphore pings = new Semaphore(0);
    volatile boolean frozen;
    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());

    Server() throws IOException {
      Thread.ofPlatform().daemon().start(this::accept);
    }

    Endpoint endpoint() {
      String host = listener.getInetAddress().getHostAddress();
      return Endpoint.plain(new HostAndPort(host, listener.getLocalPort()), null);
    }

    private void accept() {
      while (!listener.isClosed()) {
        try {
          Socket socket = listener.accept();
          Thread.ofPlatform().daemon().start(() -> serveUntilClosed(socket));
        } catch (IOException closed) {
          // The client or the test has ended.
        }
      }
    }

    private void serveUntilClosed(Socket socket) {
      try (socket) {
        serve(socket);
      } catch (IOException | InterruptedException closed) {
        // The client or the test has ended.
      }
    }

    private void serve(Socket socket) throws IOException, InterruptedException {
      var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      for (String header = in.readLine(); header != null; header = in.readLine()) {
        List<String> words = new ArrayList<>();
        while (words.size() < Integer.parseInt(header.substring(1))) {
          String length = in.readLine();
          words.add(in.readLine());
          assertEquals("$" + words.getLast().length(), length);
        }
        String command = String.join(" ", words);
        commands.add(command);
        if (command.equals("DROP")) {
          return;
        }
        if (command.equals("PING")) {
          pings.release();
        }
        if (frozen) {
          continue;
        }
        if (command.equals("LONG")) {
          pings.acquire(2);
        }
        String reply = command.equals("SELECT 99") ? "-ERR no such database\r\n" : "+OK\r\n";
        socket.getOutputStream().write(reply.getBytes(UTF_8));
      }
    }

    @Override
    public void close() throws IOException {
      listener.close();
      pings.release(2);
    }
  }

  @Test
  void turnsToTheNextNodeAfterAFailureAndRepeatsNothing() throws IOException {
    try (Server first = new Server();
        Server second = new Server();
        ReconnectingClient client = client(first, second)) {
      assertThrows(IOException.class, () -> client.exchange(List.of(RespClient.words("DROP"))));
      client.reset();

      assertEquals(List.of(Reply.OK), client.exchange(List.of(RespClient.words("A"))));
      assertEquals(List.of("GREET", "DROP"), first.commands);
      assertEquals(List.of("GREET", "A"), second.commands);
    }
  }

  @Test
  void answersCommandsInFlightWithUnknownAndSelectsTheDatabaseAgain() throws IOException {
    try (Server server = new Server();
        ReconnectingClient client = client(server)) {
      client.select(3);
      client.send(RespClient.words("DROP"));
      assertEquals(ErrorCode.UNKNOWN, code(client.read()));
      client.send(RespClient.words("A"));
      assertEquals(ErrorCode.UNKNOWN, code(client.read()));
      assertFalse(client.isAt(3));

      client.select(3);
      client.send(RespClient.words("B"));
      assertEquals(Reply.OK, client.read());
      assertEquals(List.of("GREET", "SELECT 3", "DROP", "GREET", "SELECT 3", "B"), server.commands);
    }
  }

  @Test
  void sendsNothingToAnotherDatabaseThanTheSelectedOne() throws IOException {
    try (Server server = new Server();
        ReconnectingClient client = client(server)) {
      client.select(99);
      client.send(RespClient.words("A"));

      assertEquals(ErrorCode.ERR, code(client.read()));
      assertEquals(List.of("GREET", "SELECT 99"), server.commands);
    }
  }

  @Test
  void sendsThePartsOfAnArgumentAsOne() throws IOException {
    try (Server server = new Server();
        RespClient client = RespClient.connect(server.endpoint(), TIMEOUT)) {
      byte[] bytes = "abcdef".getBytes(UTF_8);
      client.sendInParts(
          RespClient.words("SET", "k"),
          ByteBuffer.wrap(bytes, 1, 2),
          ByteBuffer.wrap(bytes).slice(4, 2));
      client.flush();

      assertEquals(Reply.OK, client.read());
      assertEquals(List.of("SET k bcef"), server.commands);
    }
  }

  @Test
  void aPatientClientWaitsOnlyForANodeThatIsAlive() throws IOException {
    try (Server server = new Server();
        ReconnectingClient client =
            ReconnectingClient.patient(
                List.of(server.endpoint()), Duration.ofMillis(600), List.of())) {
      List<byte[]> slow = RespClient.words("LONG");
      assertEquals(List.of(Reply.OK), client.exchange(List.of(slow)));
      List<byte[]> unread = RespClient.words("SET", "x".repeat(32 << 20));
      assertEquals(List.of(Reply.OK, Reply.OK), client.exchange(List.of(slow, unread)));
      server.frozen = true;
      assertThrows(SocketTimeoutException.class, () -> client.exchange(List.of(slow)));
    }
  }

  private static ReconnectingClient client(Server... servers) {
    return new ReconnectingClient(
        Stream.of(servers).map(Server::endpoint).toList(), TIMEOUT, GREETING);
  }

  private static ErrorCode code(Reply reply) {
    return ((Reply.Failure) reply).code();
  }
}
