package io.starling.node.bench;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.node.settings.HostAndPort;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;

/**
 * A blocking connection for one command at a time. It connects on first use and after an I/O error,
 * and never retries a command. Not thread-safe.
 */
public final class RespConnection implements AutoCloseable {
  private final HostAndPort address;
  private final int timeoutMillis;
  private final byte[] chunk = new byte[8192];
  private Socket socket = new Socket();

  public RespConnection(HostAndPort address, Duration timeout) {
    this.address = address;
    this.timeoutMillis = Math.toIntExact(timeout.toMillis());
  }

  /**
   * Runs a command that returns a string, or nil (empty).
   *
   * @throws IOException on any other reply, or without one
   */
  public Optional<String> call(String... words) throws IOException {
    Answer answer = ask(words);
    if (answer instanceof Answer.Text(String text)) {
      return Optional.of(text);
    }
    if (answer instanceof Answer.Nothing) {
      return Optional.empty();
    }
    throw new IOException("unexpected reply to " + words[0] + ": " + answer);
  }

  Answer ask(String... words) throws IOException {
    Answer answer;
    try {
      send(words);
      answer = read();
    } catch (IOException e) {
      // A late reply must not be taken for that of the next command.
      socket.close();
      socket = new Socket();
      throw e;
    }
    if (answer instanceof Answer.Failure failure) {
      throw new IOException(words[0] + " failed: " + failure.text());
    }
    return answer;
  }

  private void send(String... words) throws IOException {
    if (!socket.isConnected()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), timeoutMillis);
      socket.setSoTimeout(timeoutMillis);
    }
    ByteBuf out = Unpooled.buffer();
    RequestWriter.writeCommand(out, words);
    socket.getOutputStream().write(out.array(), 0, out.readableBytes());
  }

  private Answer read() throws IOException {
    ByteBuf in = Unpooled.buffer();
    while (true) {
      int length = socket.getInputStream().read(chunk);
      if (length < 0) {
        throw new EOFException("the connection was closed");
      }
      in.writeBytes(chunk, 0, length);
      Answer answer = AnswerReader.read(in);
      if (answer != null) {
        return answer;
      }
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
