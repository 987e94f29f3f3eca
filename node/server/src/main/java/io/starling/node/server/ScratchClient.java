package io.starling.node.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;

/**
 * A connection to a {@link ScratchCluster} that only counts replies. It shares no code with the
 * server, whose compiled code a client's types would slow. For one thread.
 */
final class ScratchClient implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 3_000;
  private static final byte[] LINE_END = {'\r', '\n'};

  private final Socket socket;
  private final InputStream in;
  private final ByteArrayOutputStream requests = new ByteArrayOutputStream();
  private int pending;

  private ScratchClient(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream());
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
  }

  /** The login goes with the first requests. */
  static ScratchClient connect(int port, String password) throws IOException {
    ScratchClient client =
        new ScratchClient(new Socket(InetAddress.getAllByName(ScratchCluster.HOST)[0], port));
    client.add("AUTH", password);
    return client;
  }

  /** Words as bulk strings. */
  static String encode(List<String> words) {
    StringBuilder text = new StringBuilder();
    words.forEach(word -> text.append("$" + word.length() + "\r\n" + word + "\r\n"));
    return text.toString();
  }

  /** Buffers a request. */
  void add(String... words) {
    requests.writeBytes(("*" + words.length + "\r\n" + encode(List.of(words))).getBytes(US_ASCII));
    pending++;
  }

  /** Buffers a request, given its key and the encoded parts before and after that. */
  void add(byte[] head, byte[] key, byte[] tail) {
    requests.writeBytes(head);
    requests.write('$');
    requests.writeBytes(Integer.toString(key.length).getBytes(US_ASCII));
    requests.writeBytes(LINE_END);
    requests.writeBytes(key);
    requests.writeBytes(LINE_END);
    requests.writeBytes(tail);
    pending++;
  }

  void send() throws IOException {
    requests.writeTo(socket.getOutputStream());
    requests.reset();
  }

  /** Returns how many were not errors. */
  int awaitReplies() throws IOException {
    int succeeded = 0;
    for (; pending > 0; pending--) {
      succeeded += skipReply() == '-' ? 0 : 1;
    }
    return succeeded;
  }

  /** Returns its type. */
  private int skipReply() throws IOException {
    int type = next();
    int length = 0;
    boolean nil = false;
    for (int octet = next(); octet != '\n'; octet = next()) {
      nil |= octet == '-';
      length = octet == '\r' ? length : 10 * length + octet - '0';
    }
    if (type == '$' && !nil) {
      in.skipNBytes(length + (long) LINE_END.length);
    }
    for (int i = 0; type == '*' && !nil && i < length; i++) {
      skipReply();
    }
    return type;
  }

  private int next() throws IOException {
    int octet = in.read();
    if (octet < 0) {
      throw new EOFException("a scratch node closed the connection");
    }
    return octet;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
