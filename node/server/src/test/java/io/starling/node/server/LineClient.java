package io.starling.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.command.WireReply;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.stream.Collectors;

/** Sends inline commands, and reads replies when asked to. */
public final class LineClient implements AutoCloseable {
  private final Socket socket;
  private final InputStream in;

  public LineClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(RealNode.CLIENT_MILLIS);
    socket.setTcpNoDelay(true);
    in = new BufferedInputStream(socket.getInputStream());
  }

  public void send(String... lines) throws IOException {
    socket.getOutputStream().write((String.join("\r\n", lines) + "\r\n").getBytes(UTF_8));
  }

  WireReply readTyped() throws IOException {
    return WireReply.read(in);
  }

  /** The texts in the next reply, separated by spaces. */
  public String read() throws IOException {
    return flat(readTyped());
  }

  /** Sends a pipeline and returns its last reply. */
  public String call(String... lines) throws IOException {
    send(lines);
    for (int i = 1; i < lines.length; i++) {
      read();
    }
    return read();
  }

  private static String flat(WireReply reply) {
    return reply.items().isEmpty()
        ? reply.text()
        : reply.items().stream().map(LineClient::flat).collect(Collectors.joining(" "));
  }

  public void awaitBlocked(int clients) throws InterruptedException {
    RealNode.await(
        clients + " blocked clients",
        () -> call("info clients"),
        info -> info.contains("blocked_clients:" + clients + "\r"));
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
