package io.starling.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.command.WireReply;
import io.starling.node.command.Words;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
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

  /** Sends the lines as client libraries do: arrays of bulk strings, in one write. */
  void sendAsArrays(List<String> lines) throws IOException {
    StringBuilder bytes = new StringBuilder();
    for (String line : lines) {
      List<byte[]> words = Words.parse(line);
      bytes.append('*').append(words.size()).append("\r\n");
      for (byte[] word : words) {
        bytes.append('$').append(word.length).append("\r\n");
        bytes.append(Words.text(word)).append("\r\n");
      }
    }
    socket.getOutputStream().write(Words.bytes(bytes.toString()));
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
