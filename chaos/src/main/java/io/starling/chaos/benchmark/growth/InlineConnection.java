package io.starling.chaos.benchmark.growth;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A connection for inline Redis commands. One thread may send while another reads replies. */
record InlineConnection(Socket socket, BufferedReader replies) implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MILLIS = 10_000;

  static InlineConnection open(String host, int port, @Nullable String password)
      throws IOException {
    Socket socket = new Socket();
    socket.setTcpNoDelay(true);
    socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MILLIS);
    var replies = new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII);
    InlineConnection connection = new InlineConnection(socket, new BufferedReader(replies));
    if (password != null) {
      connection.authenticate(password);
    }
    return connection;
  }

  private void authenticate(String password) throws IOException {
    try {
      socket.setSoTimeout(CONNECT_TIMEOUT_MILLIS);
      send("AUTH " + password);
      String reply = replies.readLine();
      if (!"+OK".equals(reply)) {
        throw new IOException("AUTH failed: " + reply);
      }
      socket.setSoTimeout(0);
    } catch (IOException failed) {
      close();
      throw failed;
    }
  }

  void send(String command) throws IOException {
    socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
